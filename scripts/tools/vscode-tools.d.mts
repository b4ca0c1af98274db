export function findExtensionTools(): Promise<string>;
export function findWorkbench(): Promise<{
  readonly node: string;
  readonly entry: string;
  readonly editor: string;
}>;

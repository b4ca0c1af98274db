export function findSopsTools(): Promise<{
  readonly programs: string;
  readonly collections: string;
}>;

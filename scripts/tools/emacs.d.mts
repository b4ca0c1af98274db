/** How Emacs is started in batch mode. */
export interface Emacs {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export function findEmacs(): Promise<Emacs>;

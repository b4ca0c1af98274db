/** The command and environment that start Neovim. */
export interface Neovim {
  readonly command: string;
  readonly env: Readonly<Record<string, string>>;
}

export function findNeovim(): Promise<Neovim>;
export function findSystemNeovim(): Promise<Neovim | undefined>;
export function findRecentNeovim(): Promise<Neovim>;

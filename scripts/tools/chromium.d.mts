/** The command and environment that start Chromium. */
export interface Chromium {
  readonly command: string;
  readonly env: Readonly<Record<string, string>>;
}

export function findChromium(): Promise<Chromium>;
export function findSystemChromium(): Promise<Chromium | undefined>;

export interface Python {
  readonly path: string;
  readonly minor: number;
  readonly version: string;
}

export function findPythons(minMinor: number): Promise<Python[]>;

export interface Python {
  readonly path: string;
  readonly minor: number;
  readonly version: string;
}

export function findPythons(minMinor: number): Promise<Python[]>;
export function pythonsOf(pythons: readonly Python[], minMinor: number, maxMinor: number): Python[];

/** Relative to the root of the checkout. */
export const testFiles: readonly string[];

export function mentions(path: string, pattern: RegExp): boolean;

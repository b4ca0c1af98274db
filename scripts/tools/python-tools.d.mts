/** Types of `python-tools.mjs`. */
export function findGalaxyImporter(): Promise<string>;
export function findWheelTools(): Promise<string>;
export function findPreCommit(version?: string): Promise<string>;

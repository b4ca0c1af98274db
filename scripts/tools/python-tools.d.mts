/** Types of `python-tools.mjs`. */
export function findGalaxyImporter(): Promise<string>;
export function findWheelTools(): Promise<string>;

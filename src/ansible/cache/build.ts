/** Identifies the running program: cache entries of another version are not used. */
declare const inventoryScriptBuild: string | undefined;

/** Version and digest of the built program (set by `scripts/build/build.mjs`); `sources` if it runs from source. */
export const build: string =
  typeof inventoryScriptBuild === 'string' ? inventoryScriptBuild : 'sources';

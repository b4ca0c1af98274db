/**
 * Loads rarely needed packages on first use, so that they do not slow down `--list` and `--host`.
 * Works in ES modules and in a CommonJS bundle, where `import.meta.url` may be undefined.
 */
/** Returns a function that loads the package `name` on its first call, and returns it. */
export function lazyPackage(name: string): () => unknown {
  let loaded: unknown;
  return () => {
    loaded ??= requireFrom(import.meta.url)(name) as unknown;
    return loaded;
  };
}

function requireFrom(url: string | undefined): NodeJS.Require {
  return process.getBuiltinModule('node:module').createRequire(url ?? __filename);
}

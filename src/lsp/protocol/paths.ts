/** Converts between file paths and the client's URIs. An unsaved file gets the path where it would be saved. */
import { isAbsolute, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export interface Paths {
  open(uri: string): string | undefined;
  close(uri: string): string | undefined;
  /** Undefined if the URI is not a file. */
  pathOf(uri: string): string | undefined;
  /** Like `pathOf`, without a trailing slash. */
  folderOf(uri: string): string | undefined;
  uriOf(path: string): string;
  /** The folder that displayed paths are relative to. */
  home(): string;
}

/**
 * Unsaved files without a folder get a path in `home`. If the client opened a file under a
 * different path, `nameOf` returns that path.
 */
export function createPaths(home: () => string, nameOf: (path: string) => string): Paths {
  const uris = new Map<string, string>();
  const pathOf = (uri: string): string | undefined => {
    try {
      if (uri.startsWith('file:')) return fileURLToPath(uri);
      if (!uri.startsWith('untitled:')) return undefined;
      const path = decodeURIComponent(uri.slice('untitled:'.length));
      return isAbsolute(path) ? path : join(home(), path);
    } catch {
      return undefined;
    }
  };
  return {
    open(uri) {
      const path = pathOf(uri);
      if (path !== undefined) uris.set(path, uri);
      return path;
    },
    close(uri) {
      const path = pathOf(uri);
      if (path !== undefined) uris.delete(path);
      return path;
    },
    home,
    pathOf,
    folderOf: (uri) => pathOf(uri)?.replace(/(?<=.)\/$/, ''),
    uriOf: (path) => uris.get(path) ?? uris.get(nameOf(path)) ?? pathToFileURL(path).href,
  };
}

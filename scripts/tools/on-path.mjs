/** Finds the absolute paths of programs, for tools such as Playwright that do not search the PATH themselves. */
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

/**
 * The folders of the PATH, absolute and without duplicates. Empty entries, which mean the working
 * directory, are skipped.
 */
export function foldersOnPath(path = process.env.PATH ?? '') {
  const folders = path.split(delimiter).filter((folder) => folder !== '');
  return [...new Set(folders.map((folder) => resolve(folder)))];
}

/** The absolute path of the program that the system would start for this name; undefined if there is none. */
export function programOnPath(name, path = process.env.PATH ?? '') {
  return foldersOnPath(path)
    .map((folder) => join(folder, name))
    .find(isProgram);
}

function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

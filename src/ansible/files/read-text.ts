import type { Files } from './files.js';

/** The text of a file. Empty if the file is missing or cannot be read as text. */
export function readText(files: Files, path: string): string {
  const source = files.read(path);
  return source.ok ? source.value.text : '';
}

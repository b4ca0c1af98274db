/** Looks for programs as the system does. */
import { delimiter, resolve } from 'node:path';
import type { System } from './system.js';

/** The PATH, or the folders that the system searches if it is not set. */
export function searchPathOf(env: System['env']): string {
  return env.PATH ?? '/usr/bin:/bin';
}

/** Finds an executable file, on the PATH if the name does not contain a slash. */
export function findProgram(system: System, programName: string): string | undefined {
  return programPaths(system, programName).find(
    (path) => system.kindOf(path) === 'file' && system.machine().mayExecute(path),
  );
}

/** Lists the paths at which the system looks for a program. */
export function programPaths(system: System, programName: string): readonly string[] {
  if (programName.includes('/')) return [resolve(system.cwd, programName)];
  return searchPathOf(system.env)
    .split(delimiter)
    .filter((folder) => folder !== '')
    .map((folder) => resolve(system.cwd, folder, programName));
}

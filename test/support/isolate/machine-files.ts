/**
 * Hides from `nodeSystem` what the program finds even with an empty environment: Ansible's folders
 * in `/etc` and `/usr/share`, and the hidden programs in the system's default folders.
 */
import { basename, delimiter, dirname } from 'node:path';
import { searchPathOf } from '../../../src/base/platform/find-program.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { isHiddenProgram } from './search-path.js';

const defaultPath = searchPathOf({});
const defaultFolders = defaultPath.split(delimiter);

export function isMachineFile(path: string): boolean {
  return (
    /^\/(?:etc|usr\/share)\/ansible(?:$|\/)/.test(path) ||
    (defaultFolders.includes(dirname(path)) && isHiddenProgram(basename(path)))
  );
}

export function hideMachineFiles(): void {
  const real = { ...nodeSystem };
  const hide = (path: string): string => (isMachineFile(path) ? `/nonexistent${path}` : path);
  const listFolder: System['listFolder'] = (path) => real.listFolder(hide(path));
  const changes: Partial<System> = {
    readFile: (path, maxBytes) => real.readFile(hide(path), maxBytes),
    stampOf: (path) => real.stampOf(hide(path)),
    kindOf: (path) => real.kindOf(hide(path)),
    // The program reads folders faster if this function has the mark of the real one.
    listFolder: Object.assign(listFolder, Reflect.get(real, 'listFolder')),
    run(program, args, options = {}) {
      const { env = process.env } = options;
      const PATH = searchPathOf(env) === defaultPath ? process.env.PATH : env.PATH;
      return real.run(program, args, { ...options, env: { ...env, PATH } });
    },
  };
  Object.assign(nodeSystem, changes);
}

/** The sources that Ansible does not get: those that are missing, and those that would have to run. */
import { isAbsolute } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { fileStart } from '../ask/log-diagnostics.js';
import { refuseRunning } from './confine.js';

/** One error for each, at the start of its file. `paths` may include folders and lists of hosts. */
export function findUnreadSources(
  system: System,
  paths: readonly string[],
  { runsSources, standIns = {} }: { readonly runsSources: boolean; readonly standIns?: object },
): readonly Diagnostic[] {
  return [...new Set(paths)].flatMap((path) => {
    if (Object.hasOwn(standIns, path)) return [];
    const kind = isAbsolute(path) ? system.kindOf(path) : 'hosts';
    if (kind !== undefined)
      return kind === 'folder' || kind === 'hosts' || runsSources
        ? []
        : refuseRunning(system, [path]);
    const span = fileStart(system, path);
    return diagnostic('import/ansible-failed', span, `\`${span.source.name}\` does not exist`);
  });
}

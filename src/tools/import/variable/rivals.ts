/** Checks the files that stay, and that may override a moved value today but would lose to it afterwards, or the other way round. */
import { dirname } from 'node:path';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import { findEntry } from '../../../formats/yaml/node.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { indexByHost } from './contests.js';
import type { FolderFile, Place } from './definitions.js';
import { findOutsiders } from './obstacles.js';
import { refuse } from './refusal.js';
import type { Scene } from './scene.js';

/** Reports the files that cannot be read, if a definition in them would change its rank on some host. */
export function checkUnreadFiles(
  places: readonly Place[],
  hosts: readonly ResolvedHost[],
  name: string,
): readonly Diagnostic[] {
  const isUnread = (place: Place): boolean => place.kind === 'file' && !!place.file.unread;
  const relevant = places.filter((place) => isUnread(place) || findEntry(place.vars, name));
  const rivals = hosts.map(indexByHost(relevant, (place) => place)).flatMap((chain) => {
    const top = chain.findLastIndex((place) => !isUnread(place));
    // In the end, `vars` lie above all `group_vars`, and below all `host_vars`.
    return chain.filter(
      (place, index) =>
        top >= 0 && isUnread(place) && index > top !== (place.holder.kind === 'host'),
    );
  });
  const files = [...new Set(rivals)].flatMap((place) => (place.kind === 'file' ? place.file : []));
  return reportUnread(files, name);
}

function reportUnread(files: readonly FolderFile[], name: string): readonly Diagnostic[] {
  const [first] = files;
  if (first === undefined) return [];
  const names = someNames(files.map(({ vars }) => vars.source.name));
  const message = `\`${name}\` cannot move, because ${names} cannot be ${first.isEncrypted ? 'decrypted' : 'read'}, and may set it too`;
  const help = first.unread?.help ?? first.unread?.message;
  return [diagnostic('import/cannot-move', nowhere, message, { help })];
}

/**
 * Reports the definitions in `group_vars` that have no rank here, but that some play loads: those of a group which only
 * a play or another source has, and those beside other playbooks.
 */
export function checkOtherFiles(
  scene: Scene,
  files: readonly FolderFile[],
  name: string,
): readonly Diagnostic[] {
  const groups = new Set(['all', ...scene.open.listGroups().map((group) => group.name)]);
  return files.flatMap((file) => {
    if (file.kind === 'host_vars') return [];
    const entry = findEntry(file.vars, name);
    const outsiders = findOutsiders(scene, { kind: 'group', name: file.owner });
    if (entry === undefined)
      return file.unread && (groups.has(file.owner) || outsiders) ? reportUnread([file], name) : [];
    if (groups.has(file.owner))
      return refuse(entry, {
        reason: 'only some playbooks load that file',
        help: `move the file beside the inventory if all playbooks should get it, or else leave this variable in \`${dirname(file.vars.source.name)}\``,
      });
    if (outsiders === undefined) return [];
    return refuse(entry, {
      reason: `it would no longer reach ${outsiders}`,
      help: 'leave this variable where it is',
    });
  });
}

/** Finds why a definition must stay where it is. Ansible's comparison covers the listed hosts; these causes lie beyond it. */
import { dirname } from 'node:path';
import { lineOf } from '../../../analysis/playbooks/model.js';
import { displayName } from '../../../base/source/display-name.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import type { Source } from '../../../base/source/source.js';
import type { Entry } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { listTagGroups } from '../../../inventory/model/tag-groups.js';
import { holdsAnchor } from '../../../lint/removal-edits.js';
import type { Definition, FolderFile, Holder } from './definitions.js';
import { listTokensFrom } from './entry-lines.js';
import type { Cause } from './refusal.js';
import type { Scene } from './scene.js';

const leave = 'leave this variable where it is';

/** Why the definition cannot be taken out of its file. */
export function findObstacle(scene: Scene, { entry, place }: Definition): Cause | undefined {
  if (place.holder.kind === 'group')
    return {
      reason: `the group \`${place.holder.name}\` cannot have \`vars\``,
      help: `give its hosts a tag that sets the variable, or ${leave}`,
    };
  if (place.kind === 'vars' && place.isForRange)
    return {
      reason: 'it needs `!replace`, and is written for several hosts at once',
      help: 'add `!replace` to it, and run the command again',
    };
  const ofFile =
    place.kind === 'file' ? findFileObstacle(scene, place.file) : findSharing(scene, entry.source);
  return ofFile ?? findTextObstacle(entry, place.vars.entries);
}

/** The files of an inventory that no other one reads, the main file first. */
export function listOwnFiles(scene: Scene): readonly Source[] {
  const parts = new Set(scene.open.loaded?.workspace.files.map(({ path }) => path));
  return scene.open.sourceFiles.filter(
    (source) => parts.has(source.path) && !findSharing(scene, source),
  );
}

/** Why a file of the inventory must not be edited. */
export function findSharing({ around }: Scene, source: Source): Cause | undefined {
  const sharer = around.findSharer(source);
  if (sharer !== undefined)
    return { reason: `the inventory \`${sharer}\` reads \`${source.name}\` too`, help: leave };
  return around.isEditable(source.path)
    ? undefined
    : { reason: `\`${source.name}\` is outside the project`, help: leave };
}

function findFileObstacle(scene: Scene, file: FolderFile): Cause | undefined {
  const { open, around } = scene;
  const { system } = open.files;
  const { path, folder, owner } = file;
  if (file.isEncrypted || file.vars.isFromSops)
    return { reason: 'that file is encrypted', help: leave };
  const reader = around.use.findReader(path);
  const parent = system.realPath(dirname(folder.path));
  const isLinked =
    system.realPath(path) !== parent + path.slice(dirname(folder.path).length) ||
    (system.machine().metadataOf(path)?.links ?? 1) > 1;
  if (isLinked || (reader !== undefined && reader.span === undefined))
    return { reason: 'a link shares that file', help: `replace the link with a copy, or ${leave}` };
  if (reader?.span !== undefined)
    return {
      reason: `${lineOf(reader.span)} ${reader.isCertain ? 'reads' : 'may read'} that file too`,
      help: `stop loading the file by its path, or ${leave}`,
    };
  const former = around.findSourceInUse(folder.path);
  if (former !== undefined)
    return {
      reason: `Ansible's \`inventory\` setting still leads to \`${former}\`, which reads that file too`,
      help: `name \`${displayName(system, open.path)}\` in its place`,
    };
  const [source, namer] = around.findNamedSource(folder.path) ?? [];
  if (source !== undefined)
    return {
      reason: `\`${namer}\` still names \`${source}\`, which reads that file too`,
      help: 'name the typed inventory there, and delete the old source',
    };
  const other = around.use.findInOthers(folder.path, owner);
  if (other !== undefined)
    return {
      reason: `another inventory ${other.isCertain ? 'reads' : 'may read'} that file too (${other.reason.replace(/ provides it$/, '')})`,
      help: `remove that inventory if it is out of use, or ${leave}`,
    };
  return findPlaybookObstacle(scene, parent) ?? findSharing(scene, file.vars.source);
}

/** A file beside playbooks can only move if every playbook loads it. */
function findPlaybookObstacle({ open, around }: Scene, parent: string): Cause | undefined {
  const { system } = open.files;
  const beside = open.readSettings(undefined).inventoryFolders.map((one) => system.realPath(one));
  const other = around.playFolders.find((folder) => folder !== parent);
  if (beside.includes(parent) || other === undefined) return undefined;
  return {
    reason: `the playbooks in \`${displayName(system, other) || '.'}\` do not load that file, and would get the value`,
    help: 'move the file beside the inventory if all playbooks should get it',
  };
}

function findTextObstacle(entry: Entry, siblings: readonly Entry[]): Cause | undefined {
  const { text } = entry.source;
  const tokens = listTokensFrom(entry);
  const listNames = (kind: string): readonly string[] =>
    tokens.flatMap((token) => (token.kind === kind ? text.slice(token.start + 1, token.end) : []));
  const anchors = listNames('anchor');
  const isMerged = siblings.some(({ value }) => value.start < entry.start && entry.end < value.end);
  if (isMerged || holdsAnchor(entry) || listNames('alias').some((name) => !anchors.includes(name)))
    return {
      reason: 'a YAML anchor ties it to another value',
      help: 'write the value out in place of the alias',
    };
  const [lostType] = collectFromNodes([entry.value], (node, holder) => {
    if (holder?.keyType !== undefined) return 'a key that is no string';
    return 'pythonType' in node && node.pythonType ? `a ${node.pythonType} value` : undefined;
  });
  if (lostType === undefined) return undefined;
  return {
    reason: `it has ${lostType}, whose type an inventory cannot pass to Ansible`,
    help: `put it in quotes if plays can use a string, or ${leave}`,
  };
}

/** Says what gives the group hosts that the inventory does not list in it. */
export function findOutsiders({ inventory, around }: Scene, holder: Holder): string | undefined {
  if (holder.kind === 'host') return undefined;
  const groups = holder.kind === 'tag' ? listTagGroups(holder.name, inventory) : [holder.name];
  for (const group of groups) {
    const source = around.findMergedSource(group);
    if (source !== undefined) return `the hosts that \`${source}\` gives the group \`${group}\``;
    const task = holder.kind === 'inventory' ? undefined : around.findFiller(group);
    if (task !== undefined)
      return `the hosts that \`${task.how}\` at ${lineOf(task.span)} may put into \`${group}\``;
  }
  return undefined;
}

/** Why more users of this machine could read the value in `target` than today. */
export function findExposure(
  { open }: Scene,
  { entry, place }: Definition,
  target: Source,
): Cause | undefined {
  const { system } = open.files;
  const { path } = entry.source;
  if (entry.value.kind === 'vault') return undefined;
  const readers = (file: string): number => (system.modeOf(file) ?? 0o644) & 0o044;
  const folders = pathAndParents(dirname(path))
    .filter((folder) => place.kind === 'file' && folder.startsWith(place.file.folder.path))
    .map((folder) => ((system.modeOf(folder) ?? 0) & 0o011) << 2);
  const allowed = folders.reduce((bits, folder) => bits & folder, readers(path));
  if ((readers(target.path) & ~allowed) === 0) return undefined;
  return {
    reason: `more users can read \`${target.name}\` than that file`,
    help: `give both files the same permissions, or ${leave}`,
  };
}

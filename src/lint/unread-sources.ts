/**
 * Describes the sources of an inventory that `lint` has not read, such as a script that it does not run. Their hosts
 * and groups could prove a finding wrong: a variables file that seems unused may be for one of their groups. The rules
 * make hints of such findings.
 *
 * Each source is described by what it can change, judged from its text, so that it weakens as few findings as possible.
 * The plugin `constructed`, for example, adds no hosts, and fills only the groups that its file names or has a prefix
 * for.
 */
import { resolve, dirname } from 'node:path';
import { findOtherSources } from '../ansible/environments/configured-sources.js';
import { readSourceNames } from '../analysis/vars-use/source-names.js';
import type { Files } from '../ansible/files/files.js';
import { isIgnoredByGit } from '../ansible/files/ignore-rules.js';
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import { once } from '../base/data/memo.js';
import { workTreeOf } from '../base/git/work-tree.js';
import type { Source } from '../base/source/source.js';
import { someNames } from '../base/text/some-names.js';
import { constructedGroup } from '../inventory/model/safe-name.js';
import type { LoadedInventory } from '../inventory/pipeline.js';
import type { UnreadSource } from '../analysis/names/unseen-setters.js';
import type { LintedHosts } from './inputs.js';

/**
 * Gives the unread sources as `gaps`. `unread` names them for a message, and `findUnread` names the first that may
 * provide a given host or group.
 */
export function describeUnread({
  format,
  files,
  path,
  loaded,
  unreadSources,
  merged,
}: OpenInventory): Pick<LintedHosts, 'unread' | 'findUnread' | 'gaps'> {
  // Ansible's settings may name other sources beside a typed inventory. They were read only if they were `merged` with
  // it.
  const isUnread = (name: string): boolean =>
    merged?.sourceFiles.some((source) => source.name === name) !== true;
  const names = [
    ...unreadSources.map(({ span }) => span.source.name),
    ...(format === 'typed' ? findOtherSources(files.system, path).filter(isUnread) : []),
  ];
  const gaps = [
    ...names.map((name) => describeSource(files, name)),
    ...(loaded ? listUnreadData(loaded) : []),
  ];
  return {
    gaps,
    unread: names.length > 0 ? someNames(names) : gaps[0]?.label,
    findUnread: (kind, owner) => gaps.find((source) => source.mayProvide(kind, owner))?.label,
  };
}

function describeSource(files: Files, name: string): UnreadSource {
  const read = files.read(resolve(files.system.cwd, name));
  const provided = read.ok ? readSourceNames(files, read.value) : undefined;
  const text = read.ok ? read.value.text : '';
  const words = once(() => new Set(text.match(/\w+/g)));
  return {
    label: someNames([name]),
    mayProvide: (kind, owner) => provided?.mayProvide(kind, owner) !== false,
    mayName: (variable) => words().has(variable),
    // `constructed` puts a group into another only with `parent_group`. Any other source may do so.
    mayNest: !/^plugin:.*\bconstructed\b/m.test(text) || text.includes('parent_group'),
    mayChangeKnownHosts: true,
  };
}

/**
 * The data of a typed inventory that is missing here: the snapshot of a host source, which is the saved list of its
 * hosts, and the state of an upstream, which has the values that another inventory exports.
 */
function listUnreadData({ hostSources, inventory, workspace }: LoadedInventory): UnreadSource[] {
  const { groups, keyedGroups } = inventory.ansible;
  const unread: UnreadSource[] = [];
  if (hostSources?.isComplete === false)
    unread.push({
      label: 'a host source without a snapshot',
      mayProvide: () => true,
      mayName: () => true,
      mayNest: false,
      // A host source only adds hosts, unless it `amends` existing ones.
      mayChangeKnownHosts: workspace.documents.some(({ source }) => source.text.includes('amends')),
    });
  // The values of an upstream decide only the groups that expressions make.
  if (inventory.upstreams.length > 0 && groups.length + keyedGroups.length > 0)
    unread.push({
      label: 'the state of an upstream',
      mayProvide: (kind, name) =>
        kind === 'group_vars' &&
        (groups.some((group) => constructedGroup(group.name) === name) ||
          keyedGroups.some(
            ({ prefix, parentGroup }) =>
              parentGroup !== undefined || name.startsWith(constructedGroup(prefix)),
          )),
      mayName: () => false,
      mayNest: keyedGroups.some(({ parentGroup }) => parentGroup !== undefined),
      mayChangeKnownHosts: true,
    });
  return unread;
}

/** Whether a source is absent, and Git ignores it. */
export function isKeptOut(files: Files, path: string): boolean {
  const top = files.system.kindOf(path) ? undefined : workTreeOf(files.system, dirname(path));
  return top !== undefined && isIgnoredByGit(files, top, path);
}

/** The texts of all sources, including the scripts and the files of plugins that were not run. */
export function listSourceTexts({
  files,
  sourceFiles,
  unreadSources,
}: OpenInventory): readonly Source[] {
  const unread = unreadSources.map(({ span }) => files.read(span.source.path));
  return [...sourceFiles, ...unread.flatMap((read) => (read.ok ? read.value : []))];
}

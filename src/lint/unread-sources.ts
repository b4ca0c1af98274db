/**
 * What Ansible would read together with an inventory, and `lint` has not. It may refute a finding.
 * That applies to a file for an unknown group or host, a winner that depends on the order of groups, a value
 * that a play overrides, and a default that all known hosts override. A host source without a snapshot counts as
 * unread too. A source weakens only what it can affect: `constructed` adds no hosts, and fills only the groups
 * that its file names or gives a prefix. It weakens a winner by the alphabet only if its file names the
 * variable, one of its groups sets it, or its `parent_group` can change the order.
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

export function describeUnread({
  format,
  files,
  path,
  loaded,
  unreadSources,
  merged,
}: OpenInventory): Pick<LintedHosts, 'unread' | 'findUnread' | 'gaps'> {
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
    mayNest: !/^plugin:.*\bconstructed\b/m.test(text) || text.includes('parent_group'),
    mayChangeKnownHosts: true,
  };
}

function listUnreadData({ hostSources, inventory, workspace }: LoadedInventory): UnreadSource[] {
  const { groups, keyedGroups } = inventory.ansible;
  const ofSnapshot = (): UnreadSource => ({
    label: 'a host source without a snapshot',
    mayProvide: () => true,
    mayName: () => true,
    mayNest: false,
    mayChangeKnownHosts: workspace.documents.some(({ source }) => source.text.includes('amends')),
  });
  // The values of an upstream decide only the groups that expressions make.
  const ofState: UnreadSource = {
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
  };
  return [
    ...(hostSources?.isComplete === false ? [ofSnapshot()] : []),
    ...(inventory.upstreams.length > 0 && groups.length + keyedGroups.length > 0 ? [ofState] : []),
  ];
}

/** Whether a source is absent, and Git ignores it. */
export function isKeptOut(files: Files, path: string): boolean {
  const top = files.system.kindOf(path) ? undefined : workTreeOf(files.system, dirname(path));
  return top !== undefined && isIgnoredByGit(files, top, path);
}

export function listSourceTexts({
  files,
  sourceFiles,
  unreadSources,
}: OpenInventory): readonly Source[] {
  const unread = unreadSources.map(({ span }) => files.read(span.source.path));
  return [...sourceFiles, ...unread.flatMap((read) => (read.ok ? read.value : []))];
}

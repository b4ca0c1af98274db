/** What Ansible would read together with an inventory, and `lint` has not. It may refute a finding. */
import { resolve } from 'node:path';
import { findOtherSources } from '../../ansible/environments/configured-sources.js';
import { readSourceNames } from '../../ansible/file-use/source-names.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Source } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { LoadedInventory } from '../../pipeline.js';
import type { LintedHosts } from './inputs.js';

export function describeUnread({
  format,
  files,
  path,
  loaded,
  unreadSources,
  merged,
}: OpenInventory): Pick<LintedHosts, 'unread' | 'findUnread'> {
  const isUnread = (name: string): boolean =>
    merged?.sourceFiles.some((source) => source.name === name) !== true;
  const names = [
    ...unreadSources.map(({ span }) => span.source.name),
    ...(format === 'typed' ? findOtherSources(files.system, path).filter(isUnread) : []),
  ];
  const sources = names.map((name) => {
    const read = files.read(resolve(files.system.cwd, name));
    return { name, provided: read.ok ? readSourceNames(files, read.value) : undefined };
  });
  const ofTyped = loaded && nameUnreadData(loaded);
  return {
    unread: names.length > 0 ? someNames(names) : ofTyped,
    findUnread(kind, owner) {
      const source = sources.find(({ provided }) => provided?.mayProvide(kind, owner) !== false);
      return source === undefined ? ofTyped : someNames([source.name]);
    },
  };
}

function nameUnreadData({ hostSources, inventory }: LoadedInventory): string | undefined {
  if (hostSources?.isComplete === false) return 'a host source without a snapshot';
  const { upstreams, ansible } = inventory;
  const hasExpressions = ansible.groups.length + ansible.keyedGroups.length > 0;
  return upstreams.length > 0 && hasExpressions ? 'the state of an upstream' : undefined;
}

export function listSourceTexts({
  files,
  sourceFiles,
  unreadSources,
}: OpenInventory): readonly Source[] {
  const unread = unreadSources.map(({ span }) => files.read(span.source.path));
  return [...sourceFiles, ...unread.flatMap((read) => (read.ok ? read.value : []))];
}

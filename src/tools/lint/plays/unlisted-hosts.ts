/**
 * Finds the variables of a typed inventory that a play reads on a host which the inventory does not list: the implicit
 * `localhost`, or one from `add_host`. Such a host gets only what `group_variables` puts on its groups, and Ansible
 * does not merge that.
 */
import { findDefinitions } from '../../../ansible/analysis/definitions.js';
import { foldValue } from '../../../ansible/layers/fold.js';
import { listSharedLayers } from '../../../ansible/layers/host-layers.js';
import { findGroupVariables } from '../../../ansible/output/group-variables.js';
import { itemsOf, stringsIn } from '../../../ansible/playbooks/fields.js';
import type { Play, Project } from '../../../ansible/playbooks/model.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { listReadsOfScope } from '../../../ansible/playbooks/reads.js';
import { canCreate, readCreated, runsBefore } from '../../../ansible/playbooks/run-time.js';
import { listDistinctScopes, listTasks } from '../../../ansible/playbooks/scope-files.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { spanOf, textAt, type Span } from '../../../base/source/source.js';
import { controllerNames } from '../../../base/text/ansible-names.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Tag } from '../../../inventory/model/inventory.js';
import { tagGroup, variableName } from '../../../inventory/model/safe-name.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isPassed } from './mentions.js';

interface Unlisted {
  readonly label: string;
  readonly tag?: Tag;
  readonly plays: readonly Play[];
}

interface Difference {
  readonly name: string;
  readonly entry: Span;
  /** False if the host gets no value at all. */
  readonly hasOther: boolean;
}

export function findUnlistedHosts(
  { use: { project }, sources }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  if (hosts.inventory.format !== 'typed' || hosts.inventory.merged || hosts.unread !== undefined)
    return [];
  const readsOf = oncePerObject((play: Play) => listFirstReads(project, play));
  const isSetElsewhere = (name: string): boolean =>
    findDefinitions(project, name, sources).definitions.some(
      ({ kind }) => !/^(?:inventory|role_defaults)$/.test(kind),
    ) || isPassed(project, name);
  const findings = new Map<string, Foldable>();
  for (const { label, tag, plays } of [findLocalhost(project, hosts), ...listAdded(project, hosts)])
    for (const difference of plays.length === 0 ? [] : listDifferences(hosts, tag)) {
      const { name } = difference;
      const read = plays.map((play) => readsOf(play).get(name)).find(Boolean);
      if (read === undefined || isSetElsewhere(name)) continue;
      memo(findings, `${label}\n${name}`, () => report(difference, label, read));
    }
  return [...findings.values()];
}

const findOnGroups = oncePerObject(findGroupVariables);

/** Compares a listed host that has only this tag with an unlisted one in its group. */
function listDifferences(
  { resolved, inventory }: LintedHosts,
  tag: Tag | undefined,
): readonly Difference[] {
  const { ansible } = resolved.inventory;
  const layers = listSharedLayers(resolved.inventory, tag ? [tag] : []);
  const groups = [...(tag ? [tagGroup(tag.name, ansible)] : []), 'all'];
  const { mergesMaps } = inventory.readSettings(undefined);
  return layers
    .flatMap(({ vars }) => vars.entries)
    .reverse()
    .flatMap((entry) => {
      const [name, listed] = [variableName(entry.key, ansible), foldValue(layers, entry.key)];
      if (listed === undefined) return [];
      if (!ansible.groupVariables) return { name, entry, hasOther: false };
      const own = groups.map((group) => findOnGroups(resolved).get(group)?.get(name)).find(Boolean);
      // `ansible/not-on-group` reports what `group_variables` leaves out.
      if (own === undefined || (own.kind === 'map' && mergesMaps)) return [];
      return keyOfValue(own) === keyOfValue(listed) ? [] : { name, entry, hasOther: true };
    });
}

function listTargets({ node }: Play): readonly string[] {
  return stringsIn(itemsOf(nodeAt(node, 'hosts'))).flatMap((pattern) =>
    pattern.trim().split(/\s*[,:]\s*/),
  );
}

function findLocalhost(project: Project, { inventory }: LintedHosts): Unlisted {
  const isLocal = (name: string): boolean => controllerNames.has(name);
  const plays = project.plays.filter((play) => listTargets(play).some(isLocal));
  return {
    label: 'the implicit `localhost`',
    plays: inventory.listHosts().some(isLocal) ? [] : plays,
  };
}

/** One for each tag whose group a task fills with new hosts. */
function listAdded(project: Project, { inventory, resolved }: LintedHosts): readonly Unlisted[] {
  const { tags, ansible } = resolved.inventory;
  const byGroup = new Map([...tags.values()].map((tag) => [tagGroup(tag.name, ansible), tag]));
  const adds = (text: string): boolean => text.includes('add_host');
  return listDistinctScopes(project).flatMap((scope) =>
    listTasks(project, scope, adds).flatMap((task) => {
      const created = adds(task.action) ? readCreated(scope.play, task) : [];
      const mayBeListed =
        /inventory_hostname|play_hosts|\bgroups[.[]/.test(textAt(task.node)) ||
        created.some(
          (one) =>
            one.kind === 'host' && inventory.listHosts().some((host) => canCreate(one, host)),
        );
      const groups = created.flatMap(({ kind, patterns }) =>
        kind === 'group' && !mayBeListed ? patterns : [],
      );
      return groups.flatMap((parts) => {
        const [group, tag] = [parts.join('*'), byGroup.get(parts.join('*'))];
        const plays = project.plays.filter(
          (play) => listTargets(play).includes(group) && runsBefore(project, scope.play, play),
        );
        return tag ? { label: `a host that \`add_host\` puts into \`${group}\``, tag, plays } : [];
      });
    }),
  );
}

function listFirstReads(project: Project, play: Play): ReadonlyMap<string, Span | undefined> {
  const spans = new Map<string, Span | undefined>();
  for (const reads of listDistinctScopes(project, [play]).flatMap((scope) =>
    listReadsOfScope(project, scope),
  ))
    for (const name of reads.words())
      spans.set(name, spans.get(name) ?? reads.find(name).find(({ how }) => how === 'name')?.span);
  return spans;
}

function report({ name, entry, hasOther }: Difference, host: string, read: Span): Foldable {
  const message = hasOther
    ? `${host} gets another value of \`${name}\` than the listed hosts, since Ansible does not merge the values of groups`
    : `${host} does not get \`${name}\`, since the inventory does not list it`;
  return {
    diagnostic: diagnostic('lint/unlisted-host', read, message, {
      help: hasOther
        ? 'write the whole value in the tag, or pass it to `add_host`'
        : 'set `ansible: {group_variables: true}`, or list the host',
      related: [{ span: spanOf(entry), message: `\`${name}\` is set here` }],
    }),
  };
}

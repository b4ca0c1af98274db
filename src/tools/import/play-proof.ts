/**
 * The part of the proof that only a play would notice: the order of hosts and of keys, and the
 * variables of `localhost` and of hosts that a play adds. Listed hosts still have the same values,
 * so each difference is a warning. No message shows a value.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import {
  implicitHost,
  noVariables,
  type AnsibleDocument,
  type PlayFacts,
  type Variables,
} from '../../ansible/ask/ansible-document.js';
import { buildGroupTree } from './group-tree.js';
import { findReorderedGroups } from './host-order.js';
import type { Sources } from './read-sources.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { hostValueSpan, spanIn } from './source-spans.js';
import { ownVariable, listChanged, listReordered } from './compare.js';

/** Compares what Ansible reports for plays on the sources and on the result. */
export function comparePlays(sources: Sources, actual: PlayFacts): Diagnostic[] {
  const expected = sources.inventory.plays;
  if (expected === undefined) return [];
  const causes = groupedBy(findReorderedGroups(expected, actual), (name) =>
    explainOrder(sources, name),
  );
  return [
    ...[...causes].map(([help, names]) =>
      diagnostic(
        'import/host-order',
        spanIn(sources, { kind: 'group', name: names[0] }),
        `the order of the hosts in ${agreeing(names, 'group', 'the groups')} \`${names.join('`, `')}\` changes`,
        { help },
      ),
    ),
    ...compareAddedHosts(sources, expected, actual),
  ];
}

/** Says what decides the order of a group's hosts in a typed inventory. */
function explainOrder({ inventory }: Sources, group: string): string {
  if (group === 'all' || group === 'ungrouped')
    return '`all` and `ungrouped` both have the order of the top-level `hosts`';
  return (inventory.groups.get(group)?.children.length ?? 0) === 0
    ? 'to keep it, list them in the `hosts` of the tag'
    : 'its children have the order of `tags`, which all parents share; hosts that its tag lists in `hosts` come before theirs';
}

export function compareAddedHosts(
  sources: Sources,
  expected: PlayFacts,
  actual: PlayFacts,
): Diagnostic[] {
  const changes = [...expected.added]
    .map(([group, values]) => ({ group, names: findChanged(values, actual.added.get(group)) }))
    .filter(({ names }) => names.length > 0);
  const causes = groupedBy(changes, ({ group, names }) =>
    JSON.stringify([group === implicitHost, names]),
  );
  return [...causes.values()].map((cause) => {
    const [{ group, names }] = cause;
    const variables = `${agreeing(names, 'another value', 'other values')} of ${someNames(names)}`;
    if (group === implicitHost)
      return diagnostic(
        'import/play-differs',
        sources.span,
        `plays on the implicit \`localhost\` get ${variables}`,
        { help: 'if the sources have `host_vars` for it, move those beside the new inventory' },
      );
    const groups = cause.map((change) => change.group);
    return diagnostic(
      'import/play-differs',
      spanIn(sources, { kind: 'group', name: group }, names[0]),
      `a host that \`add_host\` puts into ${agreeing(groups, 'group', 'the groups')} ${someNames(groups)} gets ${variables}`,
      { help: 'if a play does that, pass the values to `add_host`' },
    );
  });
}

/** Ignores this format's own variables, and a priority, which has no effect on a host. */
function findChanged(expected: Variables, actual: Variables = noVariables): readonly string[] {
  return listChanged(expected, actual).filter(
    (name) => name !== 'ansible_group_priority' && !ownVariable.test(name),
  );
}

/** Reports the variables of listed hosts that are equal except for the order of their keys. */
export function compareKeyOrder(sources: Sources, { hostvars }: AnsibleDocument): Diagnostic[] {
  const changes = [...sources.inventory.final].flatMap(([host, variables]) =>
    listReordered(variables, hostvars.get(host)).map((name) => ({ host, name })),
  );
  if (changes.length === 0) return [];
  const tree = buildGroupTree(sources.inventory);
  return [...groupedBy(changes, ({ name }) => name)].map(([name, cause]) =>
    diagnostic(
      'import/play-differs',
      hostValueSpan(sources, tree, cause[0].host, name),
      `the keys of \`${name}\` are in another order on ${someNames(cause.map(({ host }) => host))}`,
      { help: 'this matters if a play loops over them, or writes them to a file' },
    ),
  );
}

export function reportUnknownPlays({ span }: Sources): Diagnostic {
  return diagnostic('import/mismatch', span, 'Ansible cannot report what plays would see');
}

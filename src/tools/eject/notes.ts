/** Says what an ordinary inventory has no counterpart for, and what behaves differently from now on. */
import { counted } from '../../base/text/counted.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { displayName } from '../../base/source/display-name.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { isDisabled } from '../../inventory/model/disabled-hosts.js';
import { controlPathVariable, folderVariable } from '../../inventory/resolve/control-path.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { EjectPlan } from './plan.js';
import { jumpVariable } from './typed-values.js';

/** One sentence about the result. Programs can rely on `kind`. */
export interface EjectNote {
  readonly kind:
    | 'types'
    | 'disabled'
    | 'sources'
    | 'upstreams'
    | 'expressions'
    | 'patterns'
    | 'exports'
    | 'services'
    | 'own-variables'
    | 'localhost'
    | 'moved'
    | 'jumps'
    | 'direct-hosts'
    | 'overridden'
    | 'beside-hosts'
    | 'encrypted'
    | 'other-sources';
  readonly text: string;
}

/** Each row has a kind, the names that it is about, and its sentence. A row without names is left out. */
type Row = readonly [EjectNote['kind'], readonly string[], (names: string) => string];

/** `otherSources` are the paths that Ansible merges with the typed inventory, and that are not converted. */
export function listNotes(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  plan: EjectPlan,
  otherSources: readonly string[],
): readonly EjectNote[] {
  return [
    ...listLosses(inventory, resolved),
    ...listChanges(resolved, plan),
    ...listRivals(inventory, plan),
    ...listOtherFiles(inventory, plan, otherSources),
  ]
    .filter(([, names]) => names.length > 0)
    .map(([kind, names, describe]) => ({ kind, text: describe(someNames(names)) }));
}

/** The features of a typed inventory that stop working, or whose results are frozen. */
function listLosses({ loaded }: OpenInventory, { inventory }: ResolvedInventory): readonly Row[] {
  const { allHosts = [], upstreams, exports, services, secretSources, ansible } = inventory;
  const names = (items: Iterable<{ readonly name: string }>): string[] =>
    Array.from(items, ({ name }) => name);
  const declared = (loaded?.workspace.files ?? []).flatMap(({ types, variables }) =>
    [...variables, ...types].map(({ key }) => key),
  );
  const disabled = names(allHosts.filter(isDisabled));
  const expressions = [
    ...(ansible.compose.length > 0 ? ['compose'] : []),
    ...(ansible.groups.length > 0 ? ['groups'] : []),
    ...(ansible.keyedGroups.length > 0 ? ['keyed_groups'] : []),
  ];
  return [
    ['types', declared, (list) => `nothing checks the types of ${list} any more`],
    [
      'disabled',
      disabled,
      (list) =>
        `the disabled ${agreeing(disabled, 'host', 'hosts')} ${list} ${agreeing(disabled, 'is', 'are')} left out`,
    ],
    [
      'sources',
      names((loaded?.hostSources?.sources ?? []).map(({ hostSource }) => hostSource)),
      (list) =>
        `the hosts of ${list} are written as they are now, and no longer follow their source`,
    ],
    [
      'upstreams',
      names(upstreams),
      (list) =>
        `the values of ${list} are written as they are now, and no longer follow their upstream`,
    ],
    ['expressions', expressions, (list) => `the results of ${list} are written as they are now`],
    [
      'patterns',
      names([...inventory.tags.values()].filter(({ patterns }) => patterns !== undefined)),
      (list) =>
        `the members of ${list} are written as they are now, and no longer follow \`match\``,
    ],
    ['exports', names(exports), (list) => `other inventories cannot get ${list} from the result`],
    [
      'services',
      [...services.keys(), ...secretSources.keys()],
      (list) => `you still need the collection inventory_script.core for ${list}`,
    ],
  ];
}

/** Where the result gives the present hosts the same values, but treats `localhost` or a new host differently. */
function listChanges(
  { inventory }: ResolvedInventory,
  { placement, typed, kept }: EjectPlan,
): readonly Row[] {
  // With `group_variables`, the `vars` have reached `localhost` before, but no default transport has.
  const reached = new Set(
    inventory.ansible.groupVariables === undefined
      ? []
      : inventory.vars.flatMap(({ entries }) => entries.map(({ key }) => key)),
  );
  const onAll = [...(placement.groups.get('all') ?? [])]
    .filter(([name, { setting }]) => setting.written !== undefined && !reached.has(name))
    .map(([name]) => name);
  const withPath = [...placement.hosts]
    .filter(([, values]) => values.get(controlPathVariable)?.origin === 'derived')
    .map(([host]) => host);
  const direct = [
    ...[...placement.hosts].filter(([, values]) => values.get(jumpVariable)?.isNoJump),
    ...[...placement.groups].filter(
      ([, values]) => values.get(jumpVariable)?.setting.jump === 'drops',
    ),
  ].map(([name]) => name);
  const ofGroups = ['inventory_tags', 'inventory_services'].filter((name) =>
    typed.groups.get('all')?.settings.has(name),
  );
  return [
    [
      'own-variables',
      ofGroups,
      (list) => `if you change the groups of a host, correct its ${list} yourself`,
    ],
    [
      'localhost',
      onAll,
      (list) =>
        `${list} in ${kept ? 'the vars of all' : 'group_vars/all'} now ${agreeing(onAll, 'reaches', 'reach')} localhost too`,
    ],
    [
      'moved',
      placement.moved.map(({ group, variable }) => `${group}: ${variable}`),
      (list) =>
        `${list} cannot stay on the group, because a member must not get it; the present hosts keep their values, but a new one gets none`,
    ],
    [
      'direct-hosts',
      typed.directArguments === '' ? [] : direct,
      (list) =>
        `${list} must not take the jump of their group, and so got a copy of \`ssh_common_args\` from Ansible's settings`,
    ],
    [
      'jumps',
      withPath,
      () =>
        `each host behind a jump has its own ssh socket; give a new one its own ${folderVariable}, if its address exists elsewhere too`,
    ],
  ];
}

/** The values of groups that are repeated for hosts, because a variables file would beat them. */
function listRivals({ files }: OpenInventory, { placement, findRival }: EjectPlan): readonly Row[] {
  const variables = new Set<string>();
  const rivals = new Set<string>();
  for (const [host, values] of placement.hosts)
    for (const [variable, { origin }] of values) {
      const rival = origin === 'inherited' ? findRival(host, variable) : undefined;
      if (rival === undefined) continue;
      variables.add(variable);
      rivals.add(rival);
    }
  const names = [...rivals].map((path) => displayName(files.system, path));
  return [
    [
      'beside-hosts',
      [...variables],
      (list) =>
        `${list} also ${agreeing(variables, 'stands', 'stand')} beside the names of hosts, because ${someNames(names)} would win over a group's value`,
    ],
  ];
}

/** The variables files and sources beside the inventory that the result does not have in full. */
function listOtherFiles(
  { files }: OpenInventory,
  { copied, kept }: EjectPlan,
  others: readonly string[],
): readonly Row[] {
  const locked = (kept ?? []).filter(({ isLocked }) => isLocked);
  const overridden = copied.pruned.flatMap((file) => file.overridden);
  return [
    [
      'overridden',
      copied.pruned.map(({ path }) => displayName(files.system, path)),
      (list) =>
        `not copied, because the inventory overrides them: ${counted(overridden.length, 'value')} of ${list}`,
    ],
    [
      'encrypted',
      locked.map(({ path }) => displayName(files.system, path)),
      (list) => `encrypted files that were not compared, for lack of a password: ${list}`,
    ],
    [
      'other-sources',
      others.map((path) => displayName(files.system, path)),
      (list) =>
        `not compared: the hosts and values of ${list}; those hosts now get the values of their groups in the result, and those values can override them`,
    ],
  ];
}

/**
 * The answer of `--playbook`: what a task outside any role sees in the plays that apply to a host.
 * Plays without a variable do not count for it. If the others disagree, it has no value.
 */
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlayDecrypted, type PlayOptions } from '../../ansible/layers/play-view.js';
import type { Project } from '../playbooks/model.js';
import { appliesTo, openPlays, openProjectOf, type Plays } from './open-plays.js';
import { withoutHiddenValues } from './hidden-values.js';
import { asAgreeing } from './agreeing-plays.js';
import { warnOfUncertainty } from './play-warnings.js';
import { startOf, type Step } from './steps.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { type UsedVariables, explainHelp } from '../answer-model/warnings.js';
import { agree, isDisagreement } from '../answer-model/agree.js';

export interface PlaybookOptions extends PlayOptions {
  /** The values of `--playbook`. */
  readonly playbooks: readonly string[];
}

/** What the tasks of a play see outside its roles. It has only the hosts that the play can apply to. */
interface PlayView extends Outcome<ResolvedInventory> {
  readonly scope: Step;
  /** The variables that are left out, because Ansible's own hide them. */
  readonly hidden: readonly string[];
}

interface NamedView extends Outcome<ResolvedInventory> {
  /** The variables that some host lacks here, because its plays disagree about them. */
  readonly disputed?: ReadonlySet<string>;
}

/** The named playbooks, or without any the whole project with its services. */
export function openExplainedProject(
  inventory: OpenInventory,
  { playbooks }: PlaybookOptions,
): Project {
  return openProjectOf(inventory, playbooks.length > 0 ? { playbooks, services: [] } : {});
}

export function openNamedPlays(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlaybookOptions,
): Plays {
  return openPlays(openExplainedProject(inventory, options), inventory, resolved);
}

function viewEachPlay(plays: Plays, hosts: readonly ResolvedHost[]): readonly PlayView[] {
  return plays.listPlanned().flatMap((planned) => {
    const reached = hosts.filter(({ host }) => appliesTo(planned, host.name) !== 'no');
    return Array.from(
      groupedBy(reached, ({ host }) => startOf(planned.run(), host.name)),
      ([scope, own]) => ({
        scope,
        ...withoutHiddenValues(plays.inventory, plays.view(scope, own)),
      }),
    );
  });
}

/**
 * Like `viewAsPlayDecrypted`, but with the variables of the named playbooks, if there are any. The
 * warnings name the variables that are used, and are disputed or may be overridden.
 */
export async function viewAsNamed(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlaybookOptions,
  used: UsedVariables = { isUsed: () => true },
): Promise<NamedView> {
  if (options.playbooks.length === 0)
    return await viewAsPlayDecrypted(inventory, resolved, options);
  const plays = asAgreeing(openNamedPlays(inventory, resolved, options));
  const { views, notes } = await plays.withDecrypted(options.openKeyring, () => {
    const each = viewEachPlay(plays, resolved.hosts);
    return { views: each, notes: warnOfUncertainty(plays, each, used) };
  });
  const hostsInPlays = new Set(
    views.flatMap(({ value }) => value.hosts.map(({ host }) => host.name)),
  );
  const others = resolved.hosts.filter(({ host }) => !hostsInPlays.has(host.name));
  const playbookDir = options.playbookDir ?? plays.project.plays[0]?.folder.path;
  const rest = await viewAsPlayDecrypted(
    inventory,
    { ...resolved, hosts: others },
    { ...options, playbookDir },
  );
  const allViews = [...views, rest].map((view) => view.value);
  const { value, disputed } = combineViews(resolved, allViews);
  const warn = (names: readonly string[], message: string, help?: string): readonly Diagnostic[] =>
    names.length === 0
      ? []
      : [
          diagnostic(
            'ansible/uncertain-value',
            nowhere,
            message.replace('…', () => someNames(names)),
            { help },
          ),
        ];
  const unread = new Map(
    [...views, rest]
      .flatMap(({ diagnostics }) => diagnostics)
      .map((warning) => [warning.message, warning]),
  );
  return {
    value,
    disputed,
    diagnostics: [
      ...unread.values(),
      ...notes,
      ...warn(
        [...disputed].filter(used.isUsed),
        'the plays disagree about …, so no value is shown',
        explainHelp,
      ),
      ...warn(
        others.map(({ host }) => host.name),
        "no play applies to …, so the inventory's values are shown",
      ),
    ],
  };
}

/** Gives each host the variables on which all its views agree. */
function combineViews(
  resolved: ResolvedInventory,
  views: readonly ResolvedInventory[],
): { readonly value: ResolvedInventory; readonly disputed: ReadonlySet<string> } {
  const names = [...new Set(views.flatMap((view) => view.names))].sort(byCodePoint);
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const byHost = new Map<string, (readonly [ResolvedHost, ResolvedInventory])[]>();
  for (const view of views)
    for (const host of view.hosts) memo(byHost, host.host.name, () => []).push([host, view]);
  const allDisputed = new Set<string>();
  const hosts = resolved.hosts.map((listed): ResolvedHost => {
    const seen = byHost.get(listed.host.name) ?? [];
    const { owners, disputed } = compareViews(seen.map(([host]) => host));
    for (const name of disputed) allDisputed.add(name);
    const isOwner = (index: number, name: string): boolean =>
      !disputed.has(name) && (owners.get(name) ?? 0) === index;
    const first = seen[0]?.[0] ?? listed;
    const variables = (): readonly Variable[] =>
      seen
        .flatMap(([host, view], index) =>
          host
            .variables()
            .filter(({ name }) => isOwner(index, name))
            .map((variable) => ({
              ...variable,
              rank: ranks.get(view.names[variable.rank] ?? '') ?? -1,
              id: -1,
            })),
        )
        .sort((a, b) => a.rank - b.rank);
    const listLayers = (): readonly Layer[] =>
      seen.flatMap(([host, view], index) =>
        layersOf(host, view.inventory)
          .map((layer) => ({
            ...layer,
            vars: {
              ...layer.vars,
              entries: layer.vars.entries.filter(({ key }) => isOwner(index, key)),
            },
          }))
          .filter(({ vars }) => index === 0 || vars.entries.length > 0),
      );
    const allFiles = seen.flatMap(([{ files }]) => files ?? []);
    const files =
      allFiles[0] &&
      (seen.length === 1
        ? allFiles[0]
        : {
            ...allFiles[0],
            names: new Map(allFiles.flatMap((own) => [...own.names])),
            listLayers,
          });
    return { ...first, isAlone: true, variables, ...(files && { files }) };
  });
  return {
    value: { ...resolved, hosts, names, listed: resolved.listed ?? resolved },
    disputed: allDisputed,
  };
}

/** `owners` has the index of the first view with each variable, unless there is only one view. */
function compareViews(hosts: readonly ResolvedHost[]): {
  readonly owners: ReadonlyMap<string, number>;
  readonly disputed: ReadonlySet<string>;
} {
  const values = (hosts.length > 1 ? hosts.map(receivedValues) : []).flatMap((own, index) =>
    Array.from(own, ([name, written]) => ({ name, written, index })),
  );
  const owners = new Map<string, number>();
  const disputed = new Set<string>();
  for (const [name, alike] of groupedBy(values, (value) => value.name)) {
    owners.set(name, alike[0].index);
    if (isDisagreement(agree(alike))) disputed.add(name);
  }
  return { owners, disputed };
}

/**
 * Gives hosts the variables that they have in the playbooks which the user has named with `--playbook`. These are the
 * values that a task outside any role sees in the plays that apply to a host:
 *
 *     - {hosts: web, vars: {port: 80, user: ann}}
 *     - {hosts: web, vars: {port: 81}}
 *
 * Here `user` is `ann`, since a play that lacks a variable does not count for it. The plays disagree about `port`, so
 * it is *disputed*: it is left out, with a warning. `viewAsNamed` computes that, and the other exports open the plays.
 */
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { someNames } from '../../base/text/some-names.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlayDecrypted, type PlayOptions } from '../../ansible/layers/play-view.js';
import type { Project } from '../playbooks/model.js';
import { appliesTo, openPlays, openProjectOf, type Plays } from './open-plays.js';
import { withoutHiddenValues } from './hidden-values.js';
import { asAgreeing } from './agreeing-plays.js';
import { warnOfUncertainty, type PlayView } from './play-warnings.js';
import { startOf } from './steps.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { type UsedVariables, explainHelp, warnOfUncertainValue } from '../answer-model/warnings.js';
import { combineViews } from './combine-views.js';
import { lastOfEach } from '../../base/data/distinct.js';

export interface PlaybookOptions extends PlayOptions {
  /** The values of `--playbook`. */
  readonly playbooks: readonly string[];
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

/** The hosts in question, and what the user says about the plays. */
export interface Subject {
  readonly inventory: OpenInventory;
  /**
   * The hosts, with the values that the inventory gives them. Values of variables files count only if these hosts have
   * them.
   */
  readonly shown: ResolvedInventory;
  readonly play: PlaybookOptions;
}

/** `openNamedPlays` for a caller that has a `Subject`. */
export function openPlaysOf({ inventory, shown, play }: Subject): Plays {
  return openNamedPlays(inventory, shown, play);
}

/** Computes something from the plays of a subject, and again if that met encrypted files which can be decrypted. */
export function withPlays<T>(subject: Subject, compute: (plays: Plays) => T): Promise<T> {
  const plays = openPlaysOf(subject);
  return plays.withDecrypted(subject.play.openKeyring, () => compute(plays));
}

/**
 * Opens the plays of the named playbooks, or of the whole project if none is named, for the hosts in `resolved`. It
 * decrypts nothing. A caller that needs the values of encrypted files uses `withPlays`.
 */
export function openNamedPlays(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlaybookOptions,
): Plays {
  return openPlays(openExplainedProject(inventory, options), inventory, resolved);
}

/**
 * A *view* has some hosts with the variables that they see in one play. A play gets one view, or several if the first
 * task that does something differs between its hosts. The values that a task outside roles cannot see are removed.
 */
function viewEachPlay(plays: Plays, hosts: readonly ResolvedHost[]): readonly PlayView[] {
  return plays.listPlanned().flatMap((planned) => {
    const hostsOfPlay = hosts.filter(({ host }) => appliesTo(planned, host.name) !== 'no');
    return Array.from(
      groupedBy(hostsOfPlay, ({ host }) => startOf(planned.run(), host.name)),
      ([scope, hostsWithSameStart]) => ({
        scope,
        ...withoutHiddenValues(plays.inventory, plays.view(scope, hostsWithSameStart)),
      }),
    );
  });
}

/**
 * The hosts with their variables files, and with the variables of the named playbooks if there are any. A host to which no
 * play applies keeps the values of the inventory. The warnings name those of the `used` variables that are disputed or may
 * be overridden.
 */
export async function viewAsNamed(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlaybookOptions,
  used: UsedVariables = { isUsed: () => true },
): Promise<NamedView> {
  if (options.playbooks.length === 0)
    return await viewAsPlayDecrypted(inventory, resolved, options);
  // Where plays would disagree over a value that a task sets, `asAgreeing` counts that value as only possible.
  const plays = asAgreeing(openNamedPlays(inventory, resolved, options));
  const { views, notes } = await plays.withDecrypted(options.openKeyring, () => {
    const playViews = viewEachPlay(plays, resolved.hosts);
    return { views: playViews, notes: warnOfUncertainty(plays, playViews, used) };
  });
  const hostsInPlays = new Set(
    views.flatMap(({ value }) => value.hosts.map(({ host }) => host.name)),
  );
  const withoutPlay = resolved.hosts.filter(({ host }) => !hostsInPlays.has(host.name));
  // Hosts without a play get the `group_vars` and `host_vars` beside the first play, unless the user names a folder.
  const playbookDir = options.playbookDir ?? plays.project.plays[0]?.folder.path;
  const inventoryView = await viewAsPlayDecrypted(
    inventory,
    { ...resolved, hosts: withoutPlay },
    { ...options, playbookDir },
  );
  const allViews = [...views, inventoryView];
  // `combineViews` gives each host the variables on which its views agree, and names the rest as `disputed`.
  const { value, disputed } = combineViews(
    resolved,
    allViews.map((view) => view.value),
  );
  const viewDiagnostics = allViews.flatMap(({ diagnostics }) => diagnostics);
  const diagnostics = [...lastOfEach(viewDiagnostics, ({ message }) => message), ...notes];
  const disputedAndUsed = [...disputed].filter(used.isUsed);
  if (disputedAndUsed.length > 0)
    diagnostics.push(
      warnOfUncertainValue(
        `the plays disagree about ${someNames(disputedAndUsed)}, so no value is shown`,
        explainHelp,
      ),
    );
  if (withoutPlay.length > 0) {
    const names = someNames(withoutPlay.map(({ host }) => host.name));
    diagnostics.push(
      warnOfUncertainValue(`no play applies to ${names}, so the inventory's values are shown`),
    );
  }
  return { value, disputed, diagnostics };
}

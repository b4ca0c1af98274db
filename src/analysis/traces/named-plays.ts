/**
 * Gives hosts the variables that they have in the playbooks which the user has named with `--playbook`. These are the
 * values that a task outside any role sees in the plays that apply to a host. A play that lacks a variable does not count
 * for it. If the other plays disagree, the variable is left out, with a warning.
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
  /** The values of the inventory come from here, so its hosts need their variables files for those. */
  readonly shown: ResolvedInventory;
  readonly play: PlaybookOptions;
}

export function openPlaysOf({ inventory, shown, play }: Subject): Plays {
  return openNamedPlays(inventory, shown, play);
}

/** Computes something from the plays of a subject, and again if that met encrypted files which can be decrypted. */
export function withPlays<T>(subject: Subject, compute: (plays: Plays) => T): Promise<T> {
  const plays = openPlaysOf(subject);
  return plays.withDecrypted(subject.play.openKeyring, () => compute(plays));
}

export function openNamedPlays(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlaybookOptions,
): Plays {
  return openPlays(openExplainedProject(inventory, options), inventory, resolved);
}

/**
 * A *view* has some hosts with the variables that they see in a play. A play gets one, or several if its hosts start to
 * work at different tasks.
 */
function viewEachPlay(plays: Plays, hosts: readonly ResolvedHost[]): readonly PlayView[] {
  return plays.listPlanned().flatMap((planned) => {
    const reached = hosts.filter(({ host }) => appliesTo(planned, host.name) !== 'no');
    return Array.from(
      groupedBy(reached, ({ host }) => startOf(planned.run(), host.name)),
      ([scope, alike]) => ({
        scope,
        ...withoutHiddenValues(plays.inventory, plays.view(scope, alike)),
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
  const plays = asAgreeing(openNamedPlays(inventory, resolved, options));
  const { views, notes } = await plays.withDecrypted(options.openKeyring, () => {
    const each = viewEachPlay(plays, resolved.hosts);
    return { views: each, notes: warnOfUncertainty(plays, each, used) };
  });
  const hostsInPlays = new Set(
    views.flatMap(({ value }) => value.hosts.map(({ host }) => host.name)),
  );
  const withoutPlay = resolved.hosts.filter(({ host }) => !hostsInPlays.has(host.name));
  const playbookDir = options.playbookDir ?? plays.project.plays[0]?.folder.path;
  const rest = await viewAsPlayDecrypted(
    inventory,
    { ...resolved, hosts: withoutPlay },
    { ...options, playbookDir },
  );
  const allViews = [...views, rest];
  const { value, disputed } = combineViews(
    resolved,
    allViews.map((view) => view.value),
  );
  const unread = allViews.flatMap(({ diagnostics }) => diagnostics);
  const diagnostics = [...lastOfEach(unread, ({ message }) => message), ...notes];
  const missed = [...disputed].filter(used.isUsed);
  if (missed.length > 0)
    diagnostics.push(
      warnOfUncertainValue(
        `the plays disagree about ${someNames(missed)}, so no value is shown`,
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

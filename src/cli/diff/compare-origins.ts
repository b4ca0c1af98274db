/** Loads both sides of one inventory, compares them, and reports their errors. */
import { ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { formatLocation } from '../../base/source/position.js';
import { isNowhere, startOf } from '../../base/source/source.js';
import { escapeControls } from '../../base/text/terminal.js';
import { onBothSides } from '../../tools/diff/plays/changed-files.js';
import type { Claims } from '../../tools/diff/account/unclaimed-files.js';
import { awaitBoth, mapBoth, type Both } from '../../tools/diff/both.js';
import { compareInventories } from '../../tools/diff/compare.js';
import { findUses } from '../../tools/diff/inventory/consumers.js';
import { addPlays, type DiffPlayOptions } from '../../tools/diff/add-plays.js';
import type { OpenSide } from '../../tools/diff/plays/play-side.js';
import type { Compared } from '../../tools/diff/output/render-several.js';
import {
  loadSide,
  type LoadedSide,
  type LoadOptions,
  type SideOrigin,
} from '../../tools/diff/sides/side.js';
import type { Machine } from '../../tools/diff/sides/snapshots.js';
import { listMissingValues, notAppliedText } from '../terminal/beside-values.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { checkExtraFiles } from '../../tools/diff/sides/extra-files.js';
import { type CallChange, toUnreadChange } from '../../tools/diff/task-changes.js';

export interface CompareSettings extends LoadOptions {
  /** Folders of inventories that may use the exports; undefined if not requested. */
  readonly consumers: readonly string[] | undefined;
  readonly play: DiffPlayOptions;
  /** Replaces the keyring of `play` if a side is an ordinary inventory, so that both sides read the same files. */
  readonly openOrdinaryKeyring: DiffPlayOptions['openKeyring'];
}

export type SideOutcome = Omit<LoadedSide, 'side' | 'inventory'>;

interface ComparedSides {
  readonly result: Compared | 'errors';
  /** Undefined if a side has errors. */
  readonly claims?: Claims | undefined;
  /** The old side comes first. */
  readonly sides: readonly SideOutcome[];
}

/** Undefined if the inventory does not exist on either side. `changed` is what Git says, as soon as it knows. */
export async function compareOrigins(
  { system, analysis }: Machine,
  origins: Both<SideOrigin>,
  given: CompareSettings,
  changed: Promise<Result<readonly string[], GitFailure>>,
): Promise<Result<ComparedSides, GitFailure> | undefined> {
  const environment = origins.new.environment ?? origins.old.environment;
  if (environment === undefined) return undefined;
  const settings = chooseKeyring(origins, given);
  const { old: before, new: after } = await loadSides(system, origins, settings);
  const sides = [before, after].map(({ name, valid, diagnostics, unreadSources }) => ({
    name,
    valid,
    diagnostics,
    unreadSources,
  }));
  if (!before.valid || !after.valid) return ok({ result: 'errors', sides });
  const { consumers } = settings;
  const tree = origins.new.kind === 'revision' ? origins.new.tree : undefined;
  const path = environment.typed[0] ?? origins.new.target;
  const uses = consumers && findUses(analysis.files, { folders: consumers, tree }, path);
  if (uses?.ok === false) return uses;
  const [old, current] = [openSide(before, origins.old), openSide(after, origins.new)];
  const inGit = await changed;
  if (!inGit.ok) return inGit;
  const listed = { ...compareInventories(before.side, after.side, uses?.value), notCompared: [] };
  const { value, diagnostics } =
    old && current
      ? await addPlays(
          system,
          { start: { old, new: current }, inGit: inGit.value },
          listed,
          settings.play,
        )
      : {
          value: {
            diff: settings.play.comparesTasks
              ? { ...listed, tasks: listUncomparedTasks(before, after) }
              : listed,
            claims: claimOwnFiles([before, after], inGit.value),
          },
          diagnostics: [],
        };
  const warnings = [
    ...diagnostics,
    ...checkExtraFiles(mapBoth(origins, (origin) => origin.analysis.files)),
  ];
  const all = [
    ...sides,
    { name: after.name, valid: true, diagnostics: warnings, unreadSources: [] },
  ];
  const unread = listMissingValues(distinctWarnings(all)).map(describeWarning);
  const names = { old: before.name, new: after.name };
  const diff = unread.length === 0 ? value.diff : { ...value.diff, hasUnread: true };
  const result = { diff, names, unread, hosts: after.inventory?.listHosts() ?? [] };
  return ok({ result, claims: value.claims, sides: all });
}

function chooseKeyring(origins: Both<SideOrigin>, settings: CompareSettings): CompareSettings {
  const isOrdinary = [origins.old, origins.new].some(
    ({ environment }) => environment?.typed.length === 0,
  );
  const openKeyring = isOrdinary ? settings.openOrdinaryKeyring : settings.play.openKeyring;
  return { ...settings, play: { ...settings.play, openKeyring } };
}

/** One entry stands for all tasks of an inventory that only one side has. */
function listUncomparedTasks(before: LoadedSide, after: LoadedSide): readonly CallChange[] {
  const {
    inventory,
    name: { path: name },
  } = after.inventory ? after : before;
  const hosts = inventory?.listHosts() ?? [];
  if (inventory === undefined || hosts.length === 0) return [];
  const span = startOf({ path: inventory.path, name, text: '' });
  const reason = `\`${name}\` is only on the ${after.inventory ? 'new' : 'old'} side, so the tasks of its hosts are not compared; \`tasks HOST\` lists them`;
  return [toUnreadChange({ span, name, reason, hosts })];
}

/** An inventory that is added or removed is compared without its plays. */
function claimOwnFiles(sides: readonly LoadedSide[], changed: readonly string[]): Claims {
  const claimed = new Set(
    sides.flatMap(({ side, inventory }) => [
      ...side.documents.map(({ source }) => source.path),
      ...(inventory?.sourceFiles.map(({ path }) => path) ?? []),
      ...(inventory?.varsFiles.keys() ?? []),
    ]),
  );
  return { claimed, unclaimed: changed.map(onBothSides) };
}

function describeWarning({ span, message }: Diagnostic): string {
  return isNowhere(span) ? message : `${span.source.name}: ${message}`;
}

/** What a typed inventory has replaced need not be readable. The typed one then counts as added. */
async function loadSides(
  system: System,
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Promise<Both<LoadedSide>> {
  const sides = await awaitBoth(origins, (origin) => loadSide(system, origin, options));
  const [old, current] = [origins.old.environment, origins.new.environment];
  const isOptional = old?.typed.length === 0 && old.origin !== 'named';
  const successor = current?.typed[0];
  const error = sides.old.diagnostics.find(({ severity }) => severity === 'error');
  if (!isOptional || successor === undefined || error === undefined) return sides;
  const absent = { ...origins.old, target: successor, environment: undefined };
  const message = `\`${sides.old.name.path}\` is not compared: ${error.message}`;
  const span = startOf({ path: old.sources[0] ?? '', name: sides.old.name.path, text: '' });
  const warnings = [diagnostic('ansible/uncertain-value', span, message)];
  const empty = await loadSide(system, absent, options);
  return { ...sides, old: { ...empty, diagnostics: warnings, unreadSources: warnings } };
}

function openSide(
  { side, inventory, unreadSources: unread }: LoadedSide,
  { tree, isInstalled }: SideOrigin,
): OpenSide | undefined {
  const unreadSources = unread.map(({ span }) => span.source.path);
  return inventory && { side, inventory, tree, isInstalled, unreadSources };
}

/**
 * Formats the errors of all sides, without duplicates. If there are none, warns about unapplied
 * upstreams and unread files.
 */
export function sideMessages(
  system: System,
  sides: readonly SideOutcome[],
  colour: boolean | undefined,
): string {
  const invalid = sides.filter(({ valid }) => !valid);
  if (invalid.length === 0) return notAppliedText(system, distinctWarnings(sides), colour);
  const printed = new Set<string>();
  const texts = invalid.map(({ name, diagnostics }) => {
    const errors = diagnostics.filter(({ severity, span, message }) => {
      const key = `${formatLocation(span)} ${message}`;
      const isNew = severity === 'error' && !printed.has(key);
      printed.add(key);
      return isNew;
    });
    const label =
      name.kind === 'revision' ? `\`${name.path}\` in ${name.name}` : `\`${name.path}\``;
    return `inventory-script: ${escapeControls(label)} has errors\n${diagnosticsText(system, errors, colour)}`;
  });
  return texts.join('');
}

/** Gives each warning once, even if both sides are affected. */
function distinctWarnings(sides: readonly SideOutcome[]): readonly Diagnostic[] {
  const diagnosticsByMessage = new Map(
    sides
      .flatMap(({ diagnostics }) => [...diagnostics].reverse())
      .map((diagnostic) => [`${diagnostic.code} ${diagnostic.message}`, diagnostic]),
  );
  return [...diagnosticsByMessage.values()].sort((a, b) =>
    formatLocation(a.span) < formatLocation(b.span) ? -1 : 1,
  );
}

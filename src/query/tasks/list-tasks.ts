/**
 * What will run on one host, as plain data without secrets.
 * Loads late: only `tasks` needs it.
 */
import { endsRun } from '../../analysis/catalog/faults/model.js';
import { findGathering } from '../../analysis/catalog/implicit-calls.js';
import { listServicePlays } from '../../analysis/catalog/services.js';
import { listTraps } from '../../analysis/catalog/traps.js';
import { isOurs, toUnknown } from '../../analysis/catalog/unknown.js';
import { isOn } from '../../analysis/host-files/arguments.js';
import type { Plays } from '../../analysis/traces/open-plays.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { distinctGaps, type Gap } from '../../analysis/playbooks/project-files.js';
import { describeRefusal } from '../../analysis/playbooks/refusals/judge.js';
import { withVault } from '../../analysis/templates/open-vault.js';
import type { Decrypt } from '../../analysis/templates/read-secret.js';
import { itemAt } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { textAt } from '../../base/source/source.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { describeUnread } from '../render/render-text.js';
import {
  listPlay,
  listRuns,
  openCatalog,
  isDeploy,
  listUnreadPlaybooks,
  listUnreadVaults,
  type Catalog,
  type CatalogQuestion,
} from '../../analysis/catalog/catalog.js';
import type { Entry, Named, PlayEntries } from '../../analysis/catalog/model.js';
import type { Argument } from '../../analysis/host-files/model.js';
import { describeEntry, emptyTask, type Display, type ListedTask } from './describe-entry.js';
import { describeTraps } from './describe-traps.js';
import { findRefusedPlaybooks, type RefusedPlaybooks } from './refused-playbooks.js';
import { argumentText } from './show-arguments.js';

interface TasksRequest extends Pick<CatalogQuestion, 'explainsSkips' | 'flags'> {
  readonly host: string;
  readonly reveals: boolean;
  readonly openKeyring: () => Keyring;
}

export interface ListedPlay {
  readonly title: string;
  /** Such as `become` or `serial: 2`. */
  readonly remarks: readonly string[];
  /** The conditions that all its tasks have. */
  readonly conditions: readonly string[];
  /** For each task, the items of its loop. */
  readonly tasks: readonly (readonly [ListedTask, ...ListedTask[]])[];
}

export interface TaskList {
  readonly host: string;
  readonly plays: readonly ListedPlay[];
  /** The roles and files that could not be read. They appear as tasks with the status `unknown`. */
  readonly gaps: readonly Gap[];
  /** The first failure that certainly ends the run for the host. */
  readonly fatal: ListedTask | undefined;
  readonly notes: readonly string[];
  /** The encrypted files of variables that were not read. */
  readonly unread: readonly string[];
}

export async function listHostTasks(plays: Plays, request: TasksRequest): Promise<TaskList> {
  const { reveals, openKeyring } = request;
  const list = (decrypt?: Decrypt): TaskList =>
    describeAll(openCatalog(plays, { ...request, decrypt }), request);
  return await plays.withDecrypted(openKeyring, () =>
    reveals ? withVault(openKeyring, list) : list(),
  );
}

function listEntries(
  catalog: Catalog,
  host: string,
  { findRunner, gaps }: RefusedPlaybooks,
): readonly PlayEntries[] {
  const { project } = catalog.plays;
  const appliesServices =
    !project.isNamed ||
    project.gaps.some(({ name }) => isOurs(name)) ||
    project.plays.some(
      (play) =>
        isDeploy(play) ||
        (!play.service && textAt(play.node).includes('inventory_script.core.services')),
    );
  const plays = listRuns(catalog, host).flatMap((run) => {
    const playbook = run.play.service ? undefined : findRunner(run.playbook);
    return playbook === undefined ? [] : { ...listPlay(catalog, run, host), playbook };
  });
  const met = new Set(
    plays.flatMap(({ entries }) => entries.flatMap((entry) => ('gap' in entry ? entry.gap : []))),
  );
  const unread = [
    ...listUnreadPlaybooks(catalog),
    ...gaps.flatMap((gap) => (met.has(gap) ? [] : toUnknown(gap, undefined))),
  ];
  return [
    ...unread.map((entry) => ({
      playbook: entry.span.source.path,
      name: undefined,
      span: entry.span,
      start: undefined,
      entries: [entry],
    })),
    ...plays,
    ...(appliesServices ? listServicePlays(catalog, host) : []),
  ];
}

function describeAll(catalog: Catalog, { host, reveals, flags }: TasksRequest): TaskList {
  const { files, root } = catalog.plays.project;
  const display = { from: files.system, root, reveals };
  const refused = findRefusedPlaybooks(catalog, host);
  const { failures, doubts } = describeRefused(refused, display);
  const plays = listEntries(catalog, host, refused);
  const entries = plays.flatMap((play) => play.entries);
  const isFatal = (entry: Entry): boolean => entry.kind === 'call' && endsRun(entry.fault);
  const [fatal] = plays.flatMap((play) =>
    play.entries.filter(isFatal).map((entry) => describeEntry(entry, play, display)),
  );
  const labelOf = ({ name, span }: Named): string =>
    name ? `"${argumentText(name, reveals)}"` : `the task at ${lineOf(span)}`;
  const callsByNote = groupedBy(
    entries.flatMap((call) =>
      call.kind === 'call' ? call.notes.map((note) => ({ call, note })) : [],
    ),
    ({ note }) => note,
  );
  const unread = listUnreadVaults(catalog, host).map((path) => displayName(display.from, path));
  const notes = [
    ...doubts,
    ...(flags?.limit?.hosts.has(host) === false ? [`--limit leaves out ${host}`] : []),
    ...describeTraps(listTraps(catalog, host, plays), host, labelOf),
    ...Array.from(
      callsByNote,
      ([note, calls]) =>
        `for ${labelOf(calls[0].call)}${calls.some(({ call }) => call.span !== calls[0].call.span) ? ' and others' : ''}, ${note}`,
    ),
    ...describeUnread(unread),
  ];
  const gaps = distinctGaps(
    entries.flatMap((entry) => (entry.kind === 'unknown' ? entry.gap : [])),
  );
  return {
    host,
    plays: [...failures, ...plays.map((play) => describePlayOf(play, display))],
    gaps,
    fatal: failures[0]?.tasks[0]?.[0] ?? fatal,
    notes,
    unread,
  };
}

/** A certain refusal is a failure in place of the plays. Any other is a note beside them. */
function describeRefused(
  { refusals }: RefusedPlaybooks,
  { from }: Display,
): { readonly failures: readonly ListedPlay[]; readonly doubts: readonly string[] } {
  const failures: ListedPlay[] = [];
  const doubts: string[] = [];
  for (const [path, list] of refusals) {
    const playbook = displayName(from, path);
    const refusal = list.find(({ isCertain }) => isCertain) ?? itemAt(list, 0);
    const task: ListedTask = {
      ...emptyTask,
      playbook,
      module: 'playbook',
      task: formatLocation(refusal.span),
      status: 'fails',
      reason: describeRefusal(refusal, 'the playbook'),
    };
    if (refusal.isCertain)
      failures.push({ title: playbook, remarks: [], conditions: [], tasks: [[task]] });
    else doubts.push(`at ${lineOf(refusal.span)}, ${describeRefusal(refusal, playbook)}`);
  }
  return { failures, doubts };
}

function describePlayOf(play: PlayEntries, display: Display): ListedPlay {
  const { playbook, name = '', span, start, entries } = play;
  const tasks: [ListedTask, ...ListedTask[]][] = [];
  for (const [index, entry] of entries.entries()) {
    const before = entries[index - 1];
    const listed = describeEntry(entry, play, display);
    if (before?.step === entry.step && before?.span === entry.span) tasks.at(-1)?.push(listed);
    else tasks.push([listed]);
  }
  const path = displayName(display.from, playbook);
  if (start === undefined)
    return {
      title: playbook === '' ? `service ${name}` : path,
      remarks: [],
      conditions: [],
      tasks,
    };
  const show = (value: Argument): string => argumentText(value, display.reveals);
  const remarks = [
    ...(isOn(start.args.get('become')) === 'yes' ? ['become'] : []),
    ...(findGathering(start) === 'gathers' ? ['gathers facts'] : []),
    ...[...start.args].flatMap(([key, value]) =>
      /^(?:serial|strategy)$/.test(key) ? `${key}: ${show(value)}` : [],
    ),
  ];
  const title = `${path}, play ${start.name ? `"${show(start.name)}"` : `at ${lineOf(span)}`}`;
  return { title, remarks, conditions: start.conditions.map(({ written }) => written), tasks };
}

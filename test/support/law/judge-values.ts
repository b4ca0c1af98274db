/**
 * Law 1: a value that is stated as certain is the play's, and the commands warn alike.
 * Law 3: in a decided project, each value is stated as certain.
 */
import { isDeepStrictEqual } from 'node:util';
import { plainRemark, type Answer, type Block, type Evaluation } from './answers.js';
import { idiomOf, isMap, labelOf } from './draft.js';
import type { RealRun, Sighting } from './real-runs.js';
import { show, type Verdict } from './verdict.js';

/** Where a task that prints is written. */
export interface Reader {
  /** As `PATH:LINE`. */
  readonly place: string;
  readonly role: string | undefined;
}

/** What a task saw of the variable that was asked about. */
interface Seen extends Reader {
  readonly play: string;
  readonly value: unknown;
}

interface Trial {
  readonly answer: Answer;
  readonly seen: readonly Seen[];
  /** Whether law 3 applies. */
  readonly isDecided: boolean;
  readonly verdict: Verdict;
}

export function findReaders(files: Record<string, string>): ReadonlyMap<string, Reader> {
  const readers = new Map<string, Reader>();
  for (const [path, text] of Object.entries(files))
    for (const [index, line] of text.split('\n').entries()) {
      const task = /SAW (\S+)/.exec(line)?.[1];
      const role = /roles\/(\w+)\//.exec(path)?.[1];
      if (task !== undefined) readers.set(task, { place: `${path}:${index + 1}`, role });
    }
  return readers;
}

/** `runs` are those of the answer's playbook, one for each version of Ansible. */
export function judgeAnswer(
  answer: Answer,
  runs: readonly RealRun[],
  readers: ReadonlyMap<string, Reader>,
  { count, fail }: Verdict,
): void {
  const { host, name, playbook } = answer;
  const toSeen = ({ task, play, values }: Sighting): Seen => {
    const { place = task, role } = readers.get(task) ?? {};
    return { place, role, play, value: values[name] };
  };
  const views = runs.map(({ sightings }) =>
    sightings.filter((own) => own.host === host).map(toSeen),
  );
  const versionsAgree = views.every((view) => isDeepStrictEqual(view, views[0]));
  if (!versionsAgree) count('variables on which the versions of Ansible disagree');
  for (const [index, { core, project }] of runs.slice(0, versionsAgree ? 1 : undefined).entries()) {
    const subject = `${name} of ${host} in ${playbook}${versionsAgree ? '' : ` on ${core}`}`;
    const trial: Trial = {
      answer,
      seen: views[index] ?? [],
      isDecided: project.draft.isDecided && versionsAgree,
      verdict: {
        count,
        fail: (kind, reason) => {
          fail(kind, `${subject}: ${reason}`);
        },
      },
    };
    if (trial.seen.length > 0 && answer.get.warning.includes('no play of the playbook applies')) {
      trial.verdict.fail('law 1: get denies a play that runs', trial.seen[0]?.play ?? '');
      continue;
    }
    judgeStatements(trial);
    judgeEvaluations(trial);
    judgePlays(trial);
    for (const seen of trial.seen) judgeReader(trial, seen);
    judgeWarnings(trial);
  }
}

/** Labels are unique, so a template that is not evaluated is known by its label. */
function isSame(stated: unknown, seen: unknown): boolean {
  const isTemplate = typeof stated === 'string' && /\{[{%]/.test(stated);
  return isTemplate ? labelOf(stated) === labelOf(seen) : isDeepStrictEqual(stated, seen);
}

function isSingle(seen: readonly Seen[]): boolean {
  return seen.every(({ value }) => isDeepStrictEqual(value, seen[0]?.value));
}

/** The tasks outside roles, without the plays that never have the variable, if another has it. */
function listOutside(seen: readonly Seen[], byRun = true): readonly Seen[] {
  const outside = seen.filter(({ role }) => role === undefined);
  const withValue = outside.filter(({ value }) => value !== undefined);
  const plays = new Set(withValue.map(({ play }) => play));
  // A play that is imported twice has one name, and one of its runs may lack the variable at every task.
  const lacksInOneRun = ({ play }: Seen): boolean => {
    const own = outside.filter((other) => other.play === play);
    return own.every(({ place }) =>
      own.some((other) => other.place === place && other.value !== undefined),
    );
  };
  if (plays.size === 0) return outside;
  return outside.filter(
    (own) => plays.has(own.play) && (own.value !== undefined || !byRun || !lacksInOneRun(own)),
  );
}

/** Removes what is particular to a project from a message. */
function generalise(message: string): string {
  return message
    .replace(/^\S+:\d+:\d+: /, '')
    .replace(/ \(`explain.*| \[\S+\]$/g, '')
    .replace(/`[^`]*`|"[^"]*"|\S+\.yml(?::\d+)*/g, '…')
    .replace(/(disagree about …|by … \(\w+\)).*/, '$1')
    .slice(0, 90);
}

function judgeStatements({ answer, seen, isDecided, verdict }: Trial): void {
  const outside = listOutside(seen);
  if (outside.length === 0) return;
  const { get, hosts, allHosts, evaluated } = answer;
  let isWrong = false;
  for (const statement of [get, hosts, allHosts, ...evaluated]) {
    const { command, value, warning } = statement;
    const equals = evaluated.includes(statement) ? isDeepStrictEqual : isSame;
    const other = outside.find((own) => !equals(value, own.value));
    if (warning === '' && other === undefined) verdict.count('law 1: certain in get and hosts');
    // The first command that is wrong stands for the others.
    if (warning === '' && other !== undefined && !isWrong) {
      isWrong = true;
      verdict.fail(
        `law 1: ${command} is silent, but a task sees ${idiomOf(other.value)}`,
        `${show(value)}, but ${other.place} sees ${show(other.value)}`,
      );
    }
    // A warning for all hosts may be about another host.
    if (!isDecided || !isSingle(listOutside(seen, false)) || statement === allHosts) continue;
    // An input can change without changing the result. The doubt about it is judged under its own name.
    if (evaluated.includes(statement) && /^\S+ a play may set `[vm]\d`/.test(warning)) continue;
    verdict.count('law 3: decided in get and hosts');
    if (warning === '') verdict.count('law 3: decided in get and hosts, and stated as certain');
    else if (statement === get || get.warning === '')
      verdict.fail(
        `law 3: ${command} says: ${generalise(warning)}`,
        `all tasks outside roles see ${show(outside[0]?.value)}; ${warning}`,
      );
  }
}

function isCertain({ status, notes = [] }: Evaluation): boolean {
  return status === 'known' && notes.every((note) => plainRemark.test(note));
}

/** The results of templates that lead `explain`, one or more for each play. */
function judgeEvaluations({ answer, seen, verdict }: Trial): void {
  if (answer.unread.length > 0) return;
  const label = labelOf(answer.evaluations[0]?.value);
  for (const { role, play, place, value } of seen) {
    const results = answer.evaluations.filter((own) => own.play?.name === play);
    if (role !== undefined || labelOf(value) !== label || results.length === 0) continue;
    // A task that is listed with a result of its own is judged by that.
    if (answer.blocks.some((block) => block.evaluations.some((own) => own.value === value)))
      continue;
    if (!results.every(isCertain)) continue;
    if (results.some((own) => own.value === value)) verdict.count('law 1: results in explain');
    else
      verdict.fail(
        'law 1: explain has a wrong result of a template for a play',
        `${show(results[0]?.value)}, but ${place} sees ${show(value)}`,
      );
  }
}

/** Each play prints on each of its hosts. */
function judgePlays({ answer, seen, isDecided, verdict }: Trial): void {
  for (const { name, certain } of answer.blocks.flatMap(({ seenBy }) => seenBy)) {
    const hasRun = seen.some(({ play }) => play === name);
    if (certain && !hasRun) verdict.fail('law 1: explain names a play that does not run', name);
    if (!certain && isDecided)
      verdict.fail(`law 3: explain doubts a play that ${hasRun ? 'runs' : 'does not run'}`, name);
  }
}

/** The blocks that speak for a task. A task that runs twice may be listed for only one run. */
function findBlocks({ answer, seen }: Trial, { place, play, role }: Seen) {
  const listing = answer.blocks.filter(
    ({ reads, seenBy }) => reads.includes(place) && seenBy.some(({ name }) => name === play),
  );
  if (listing.length > 0 && seen.filter((own) => own.place === place).length === 1)
    return { blocks: listing, isListed: true };
  const isAround = (own: Block['seenBy'][number]): boolean =>
    own.name === play && (own.role === undefined || own.role.split('.').at(-1) === role);
  const blocks = answer.blocks.filter((own) => listing.includes(own) || own.seenBy.some(isAround));
  return { blocks, isListed: false };
}

function states({ value, evaluations }: Block, seen: Seen): boolean {
  const results = evaluations.filter(({ play }) => (play?.name ?? seen.play) === seen.play);
  return (
    isSame(value, seen.value) &&
    (results.length === 0 || results.some((own) => !isCertain(own) || own.value === seen.value))
  );
}

/** A possible value without `value` can be anything, and a possible map may be merged. */
function allows({ value, possible }: Block, seen: unknown): boolean {
  const isPart = (own: unknown): boolean =>
    isMap(own) && isMap(seen) ? labelOf(own) === labelOf(seen) : isSame(own, seen);
  return (
    (possible.length > 0 && isPart(value)) ||
    possible.some((own) => own.value === undefined || isPart(own.value))
  );
}

function judgeReader(trial: Trial, seen: Seen): void {
  const { answer, isDecided, verdict } = trial;
  const { blocks, isListed } = findBlocks(trial, seen);
  const describe = ({ value, possible, evaluations }: Block): string =>
    [value, ...[...evaluations, ...possible].map((own) => own.value)].map(show).join(' or ');
  const reason = `${seen.place} in ${seen.play} sees ${show(seen.value)}; ${isListed ? 'it is listed under' : 'its play has'} ${blocks.map(describe).join('; ') || 'no block'}`;
  const stating = blocks.filter((block) => states(block, seen));
  const isAllowed = stating.length > 0 || blocks.some((block) => allows(block, seen.value));
  if (isAllowed) verdict.count('law 1: tasks in explain');
  else if (answer.unread.length === 0) {
    const lack = blocks.length === 0 ? 'a play or role' : `the value of ${idiomOf(seen.value)}`;
    verdict.fail(`law 1: explain lacks ${lack}`, reason);
    return;
  }
  const runs = trial.seen.filter(({ place, play }) => place === seen.place && play === seen.play);
  if (!isDecided || !isSingle(runs)) return;
  verdict.count('law 3: decided in explain');
  const doubt = findDoubt(answer, isListed ? blocks : stating, stating, isListed);
  if (doubt === undefined) verdict.count('law 3: decided in explain, and stated as certain');
  else verdict.fail(`law 3: explain ${doubt}`, reason);
}

/** All blocks that list a task must be certain. Of those that may stand for it, one must be. */
function findDoubt(
  { unread: [gap] }: Answer,
  blocks: readonly Block[],
  stating: readonly Block[],
  isListed: boolean,
): string | undefined {
  if (gap !== undefined) return `says: ${generalise(gap)}`;
  if (stating.length === 0) return 'has the value only as a possible one';
  const doubts = blocks.map((block) => {
    const [possible] = block.possible;
    if (possible) return `has a possible value of ${possible.kind}`;
    if (!block.evaluations.every(isCertain)) return 'doubts the result of a template';
    return stating.includes(block) ? undefined : 'lists a task under two values';
  });
  return isListed || !doubts.includes(undefined) ? doubts.find(Boolean) : undefined;
}

function judgeWarnings({ answer, seen, verdict }: Trial): void {
  const { get, hosts, allHosts, blocks, unread, evaluated } = answer;
  if (seen.length === 0) return;
  for (const [one, other] of [[get, hosts], [hosts, get], [get, allHosts], evaluated])
    if (one && other && one.warning !== '' && other.warning === '')
      verdict.fail(`law 1: ${one.command} warns, but ${other.command} does not`, one.warning);
  const hasDoubt =
    unread.length > 0 ||
    blocks.some(
      ({ possible, seenBy }) => possible.length > 0 || seenBy.some((own) => !own.certain),
    );
  const hasOneValue = blocks.every(({ value }) => isDeepStrictEqual(value, blocks[0]?.value));
  if (get.warning !== '' && !hasDoubt && hasOneValue)
    verdict.fail('law 1: get warns, but explain does not', get.warning);
  const outside = blocks.filter(
    ({ seenBy, reads }) =>
      seenBy.every(({ role }) => role === undefined) &&
      reads.every((place) => !place.includes('roles/')) &&
      // `get` answers for the time after a `set_fact` at the start of a play, which may read the name itself.
      (reads.length === 0 || seen.some(({ place }) => reads.includes(place))),
  );
  const [doubt] = [...unread, ...outside.flatMap(({ possible }) => possible.map(show))];
  if (get.warning === '' && doubt !== undefined)
    verdict.fail('law 1: explain warns, but get does not', doubt.replace(/"place":\{.*?\},/, ''));
}

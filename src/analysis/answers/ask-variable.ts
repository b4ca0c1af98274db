/**
 * Answers what a variable is for some hosts, in the inventory or in plays, for `explain`, `get` and the editor. Each
 * question first collects *looks*, which are what one host sees in one place. It then evaluates their templates, and joins
 * equal looks into one `Answer`. `README.md` has an example.
 * Loads late: only a question about plays or templates needs it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { asAgreeing } from '../traces/agreeing-plays.js';
import { type Subject, openPlaysOf, withPlays } from '../traces/named-plays.js';
import type { Plays } from '../traces/open-plays.js';
import { withTasks, type TaskOpener, type Task } from '../traces/with-tasks.js';
import { lookAtReaders } from './at-readers.js';
import { findPlaces, type FilePosition, type Completeness } from './in-file.js';
import { lookInServices } from './in-services.js';
import { keyOfLeaves } from './join-answers.js';
import { lookInInventory, openLooker, type Look } from './look.js';
import type { Answer, Result } from '../answer-model/model.js';
import type { Keys } from './origins.js';
import { evaluateTemplate, evaluateUnset, findTemplate, type Secrecy } from './results.js';
import { lookThroughHostvars } from './through-hostvars.js';
import { createNumbering } from '../playbooks/numbering.js';

export type { Subject };

export interface Question extends Secrecy {
  /**
   * `inventory`: before any play. `starts`: in each play, outside its roles. `readers`: at each task or
   * service that reads it, also through `hostvars`.
   */
  readonly at: 'inventory' | 'starts' | 'readers';
  /** True to give the answers their results. Of `readers`, only those with reads get one. */
  readonly evaluates?: boolean;
  /** True to parse only the files that set what a template reads. The notes then name no other broken file. */
  readonly readsFew?: boolean;
}

/** The answers are in the order of the run. `keys` are spelled as in the inventory. */
export async function askVariable(
  subject: Subject,
  keys: Keys,
  question: Question,
): Promise<readonly Answer[]> {
  const { shown } = subject;
  const { at, evaluates = false } = question;
  const looks =
    at === 'inventory'
      ? lookInInventory(shown, keys)
      : await withPlays(subject, (plays) => lookInPlays(plays, shown, keys, at));
  const isEvaluated = (seen: Look): boolean =>
    seen.origin.whole !== undefined &&
    (at !== 'readers' || seen.reads !== undefined) &&
    findTemplate(seen.origin.whole, keys, question) !== undefined;
  if (!evaluates || !looks.some(isEvaluated)) return toAnswers(looks);
  const options = { ...question, skipsPlays: at !== 'starts' };
  return await withTasks(subject, options, (_listTasks, opener) => {
    // This function runs again after each decryption, which can change the starts of plays, so their looks are made anew.
    const current = at === 'starts' ? lookInPlays(openPlaysOf(subject), shown, keys, at) : looks;
    const chosen = new Set(limitEvaluations(current.filter(isEvaluated), at));
    const evaluate = createEvaluation(opener, keys, question);
    return toAnswers(current, (seen) => (chosen.has(seen) ? evaluate(seen) : undefined));
  });
}

/** The answers at a position in a file, with their results, for all hosts that get there. */
export async function askInFile(
  subject: Subject,
  keys: Keys,
  position: FilePosition,
): Promise<{ readonly answers: readonly Answer[]; readonly reach: Completeness }> {
  const { plays, shown, hostsByStep, reach } = findPlaces(subject, position);
  const looker = openLooker(plays, keys);
  const looks = [...hostsByStep].flatMap(([step, hosts]) =>
    step ? looker.lookAt(step, hosts) : lookInInventory({ ...shown, hosts }, keys),
  );
  const answers = await withTasks({ ...subject, shown }, {}, (_listTasks, opener) =>
    toAnswers(looks, createEvaluation(opener, keys, { at: 'readers', hidesPasswords: true })),
  );
  return { answers, reach };
}

/** The groups of a host in the inventory, without `all`. A play may add it to more. */
export function listGroupsOf(subject: Subject, host: string): readonly string[] {
  return openPlaysOf(subject).listGroups(host);
}

function lookInPlays(
  plays: Plays,
  shown: ResolvedInventory,
  keys: Keys,
  at: 'starts' | 'readers',
): readonly Look[] {
  const looker = openLooker(plays, keys, at === 'starts' ? asAgreeing : undefined);
  const hosts = shown.hosts.map((host) => host.files?.listed ?? host);
  if (at === 'readers')
    return [
      ...hosts.flatMap((host) => lookAtReaders(looker, host)),
      ...hosts.flatMap((host) => lookThroughHostvars(plays, keys, host)),
      ...lookInServices(plays, shown, keys),
    ];
  return hosts.flatMap((host) =>
    plays.listStarts(host.host.name).flatMap((start) => looker.lookAt(start, [host])),
  );
}

/** Of the readers of one value, this many are evaluated. */
const maxReaders = 100;

function limitEvaluations(looks: readonly Look[], at: Question['at']): readonly Look[] {
  if (at !== 'readers') return looks;
  const byValue = groupedBy(looks, ({ origin }) => keyOfLeaves(origin.leaves));
  return [...byValue.values()].flatMap((alike) => alike.slice(0, maxReaders));
}

/**
 * Returns a function that evaluates the value of a look with the variables of its host and step. It gives undefined for a
 * value without templates.
 */
function createEvaluation(
  opener: TaskOpener,
  keys: Keys,
  question: Question,
): (look: Look) => Result | undefined {
  const openInPlay = question.at === 'starts' ? opener.atStart : opener.atStep;

  return ({ step, host, isInHostvars, origin: { whole } }) => {
    const openTask = (): Task => {
      const task = step ? openInPlay(step, host) : opener.inInventory(host);
      return isInHostvars === true
        ? { ...task, scope: task.evaluator.scopeInHostvars(host.host.name, task.scope) }
        : task;
    };
    // `whole` is the variable as it is written, and is undefined if nothing sets it.
    if (whole === undefined) return evaluateUnset(openTask, keys, question);
    const template = findTemplate(whole, keys, question);
    return template && evaluateTemplate(openTask(), template, question);
  };
}

/** Hosts that see the same in one place share an answer. */
export function toAnswers(
  looks: readonly Look[],
  resultOf?: (look: Look) => Result | undefined,
): readonly Answer[] {
  const numberOf = createNumbering();
  const answers = new Map<string, Answer & { readonly hosts: string[] }>();
  for (const look of looks) {
    const { place, origin, uncertainty, reads = [], isUsed = true } = look;
    const result = resultOf?.(look);
    const ofResult = [result?.value, result?.obstacles[0]?.message, ...(result?.notes ?? [])];
    // Equal parts are the same objects, so their numbers make a key.
    const key = [place, origin, uncertainty, look.reads, ...ofResult].map(numberOf).join();
    const { hosts } = memo(answers, key, () => ({
      ...origin,
      hosts: [],
      places: place ? [place] : [],
      result,
      possible: uncertainty.values,
      gaps: uncertainty.gaps,
      reads: place ? reads.map((read) => ({ ...read, place, result })) : [],
      isUsed,
    }));
    if (hosts.at(-1) !== look.host.host.name) hosts.push(look.host.host.name);
  }
  return [...answers.values()];
}

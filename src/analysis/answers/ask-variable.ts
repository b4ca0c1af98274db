/**
 * Answers what a variable is for some hosts, in the inventory or in plays, for `explain`, `get` and the editor. For
 * `port`, the answers may be "80 on web1 and web2, from group_vars/web" and "81 on web3, from the `vars` of a play".
 *
 * Each question first collects *looks*. A look is what one host sees in one place: in the inventory, or at a `step` of
 * a play, such as a task. Templates are then evaluated, and equal looks are joined into one `Answer`.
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
  /** True to evaluate the templates in the values. With `readers`, only where something reads the variable. */
  readonly evaluates?: boolean;
  /** True to parse only the files that set what a template reads. Other broken files then go unmentioned. */
  readonly readsFew?: boolean;
}

/**
 * `subject.shown` has the hosts in question. `keys` are the name of the variable and the keys below it, spelled as in
 * the inventory. The answers are in the order of the run.
 */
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
  // A look needs evaluation if its value has a template. `origin.whole` is the variable as it is written, and is
  // undefined if nothing sets it. With `readers`, the step must also read the variable, which `reads` says.
  const needsEvaluation = (look: Look): boolean =>
    look.origin.whole !== undefined &&
    (at !== 'readers' || look.reads !== undefined) &&
    findTemplate(look.origin.whole, keys, question) !== undefined;
  if (!evaluates || !looks.some(needsEvaluation)) return toAnswers(looks);
  // With `skipsPlays`, `withTasks` does not look at the plays itself. Only the starts need that.
  const options = { ...question, skipsPlays: at !== 'starts' };
  return await withTasks(subject, options, (_listTasks, opener) => {
    // `withTasks` calls this function again whenever it has decrypted a file. That file may change what the starts of
    // plays see, so these looks are made anew.
    const current = at === 'starts' ? lookInPlays(openPlaysOf(subject), shown, keys, at) : looks;
    const chosen = new Set(limitEvaluations(current.filter(needsEvaluation), at));
    const evaluate = createEvaluation(opener, keys, question);
    return toAnswers(current, (look) => (chosen.has(look) ? evaluate(look) : undefined));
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
  // With `asAgreeing`, what a task sets counts as only possible if the plays would otherwise disagree.
  const looker = openLooker(plays, keys, at === 'starts' ? asAgreeing : undefined);
  // `listed` is the host as `--list` prints it.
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
 * Returns a function that evaluates the value of a look with the variables of its host and step. It gives undefined for
 * a value without templates.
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
    // Nothing in the project sets the variable, but Ansible itself may.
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
    // Consecutive looks of one host may give the same answer, which then lists the host once.
    if (hosts.at(-1) !== look.host.host.name) hosts.push(look.host.host.name);
  }
  return [...answers.values()];
}

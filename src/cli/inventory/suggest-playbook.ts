/**
 * Help for a variable that the inventory lacks, but a play has.
 * Loads late: only a refusal of `get` needs it.
 */
import type { Read, Answer } from '../../analysis/answer-model/model.js';
import { type Question, type Subject, askVariable } from '../../analysis/answers/ask-variable.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import { findDefinitions } from '../../analysis/search/definitions.js';
import { getValue } from '../../query/show/get-value.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { openExplainedProject } from '../../analysis/traces/named-plays.js';

const maxTried = 3;

/** `retry` gives the command with more flags. Undefined if nothing in the project sets the variable. */
export async function suggestPlaybook(
  subject: Subject,
  path: string,
  retry: (flags: string) => string,
): Promise<string | undefined> {
  const { inventory, play } = subject;
  const name = /^(?:vars\.)?(\w+)/.exec(path)?.[1];
  const project = openExplainedProject(inventory, play);
  if (name === undefined || project.plays.length === 0) return undefined;
  if (!findDefinitions(project, name).definitions.some(({ isComputed }) => !isComputed))
    return undefined;
  const ask = async (at: Question['at']): Promise<readonly Answer[]> =>
    (await askVariable(subject, [name], { at })).filter(({ leaves }) => leaves.length > 0);
  const starts = play.playbooks.length > 0 ? [] : await ask('starts');
  const reads = (await ask('readers')).flatMap((answer) => answer.reads);
  for (const playbook of rankPlaybooks(starts, reads).slice(0, maxTried)) {
    const named = { ...subject, play: { ...play, playbooks: [playbook] } };
    if ((await getValue(named, { path, evaluates: false, reveals: true })).value.ok)
      return `a play has it: \`${retry(`--playbook ${fileWord(displayName(inventory.files.system, playbook))}`)}\``;
  }
  return reads.length > 0 || (starts.length > 0 && !/[.[]/.test(path))
    ? `roles or tasks set it, but \`--playbook\` gives no single value; \`${retry('').replace(/ get /, ' explain ').trim()}\` shows each`
    : undefined;
}

/** `site.yml` comes first, then the playbook in which most files read the variable. */
function rankPlaybooks(starts: readonly Answer[], reads: readonly Read[]): readonly string[] {
  const byPlaybook = groupedBy(reads, ({ place }) => place.playbook);
  const weigh = (file: string): number =>
    /\/site\.ya?ml$/.test(file)
      ? Number.MAX_VALUE
      : new Set(byPlaybook.get(file)?.map(({ span }) => span.source)).size;
  const playbooks = new Set(starts.flatMap(({ places }) => places.map(({ playbook }) => playbook)));
  return [...playbooks].filter(Boolean).sort((a, b) => weigh(b) - weigh(a) || byCodePoint(a, b));
}

/** Finds the names that a play expects from the run, as with `-e`. A prompt defines its name, which is then never missing. */
import { isPlay } from '../../../ansible/analysis/file-users.js';
import { callOf } from '../../../ansible/analysis/catalog/keywords.js';
import { listSteps, type PlayRun } from '../../../ansible/analysis/plays/steps.js';
import { findWrittenUses, type Use } from '../../../ansible/analysis/uses.js';
import { stringsIn } from '../../../ansible/playbooks/fields.js';
import { findLoop, type Task } from '../../../ansible/playbooks/tasks.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { PlaySide } from '../plays/play-side.js';
import { findUse } from '../plays/side-users.js';

/** Whether a play, or an earlier one of its playbook, asks for a name with `assert`, `mandatory` or `is defined`. */
export function asksFor(side: PlaySide, run: PlayRun, name: string): boolean {
  const { keep, project } = run.interpreter;
  return keep(run, `asks for ${name}`, () => {
    const runs = run.state.runs.filter(({ index }) => index <= run.index);
    if (runs.some((earlier) => listAssertedWords(earlier).has(name))) return true;
    const plays = new Set(runs.map(({ play }) => play));
    const checks = keep(asksFor, name, () =>
      findWrittenUses(project, name, side.inventory.sourceFiles).filter(isCheck),
    );
    return checks.some(({ span }) =>
      findUse(side.plays(), span.source.path)?.users.some(
        (user) => !isPlay(user) || plays.has(user),
      ),
    );
  });
}

const check =
  /^[\w.]*\s*(?:\|\s*(?:ansible\.builtin\.)?mandatory|is\s+(?:not\s+)?(?:un)?defined)\b/;

function isCheck({ span: { source, end } }: Use): boolean {
  return check.test(source.text.slice(end, end + 200));
}

const listAssertedWords = oncePerObject(({ steps }: PlayRun): ReadonlySet<string> => {
  const tasks = listSteps(steps, ({ text }) => text.includes('assert')).flatMap(({ task }) =>
    task && callOf(task).module === 'assert' ? task : [],
  );
  return new Set(tasks.flatMap(listAssertions).flatMap((text) => text.split(/\W+/)));
});

/** The loop counts too, because it has the names for `that: vars[item] is defined`. */
function listAssertions(task: Task): readonly string[] {
  const that = callOf(task).entries.find(({ key }) => key === 'that');
  return stringsIn([that, findLoop(task)].flatMap((entry) => entry?.value ?? []));
}

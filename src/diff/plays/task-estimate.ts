/**
 * Estimates from the text of the playbooks whether it is quick to compare the tasks of some hosts. If it is not, a
 * review that was not asked for tasks shows only the changed variables.
 */
import { listDistinctScopes, listTaskFiles } from '../../analysis/playbooks/scope-files.js';
import { oncePerObject } from '../../base/data/memo.js';
import { type Source, textAt } from '../../base/source/source.js';
import type { PlaySide } from './play-side.js';

/** The limit on the number of tasks times the number of hosts. */
const maxSteps = 20_000;

/**
 * Up to this many hosts, each play counts only with the hosts that it selects. Beyond it, matching them is too slow.
 */
const maxMatched = 50;

export function fitsLimit({ plays }: PlaySide, hosts: readonly string[]): boolean {
  const { project } = plays();
  let steps = 0;
  for (const play of project.plays) {
    const hostCount =
      hosts.length > maxMatched
        ? hosts.length
        : hosts.filter((host) => plays().appliesTo(play, host) !== 'no').length;
    const scopes = hostCount === 0 ? [] : listDistinctScopes(project, [play]);

    steps += hostCount * countTasks(textAt(play.node));
    for (const path of scopes.flatMap((scope) => listTaskFiles(project, scope))) {
      const read = project.files.all.read(path);
      steps += read.ok ? hostCount * countInFile(read.value) : 0;
    }
    if (steps > maxSteps) return false;
  }
  return true;
}

/** Counts the lines that look like the start of a task, such as `- name: Install`. */
function countTasks(text: string): number {
  return text.match(/^ *- [\w.{ ]+:/gm)?.length ?? 0;
}

const countInFile = /* @__PURE__ */ oncePerObject(({ text }: Source) => countTasks(text));

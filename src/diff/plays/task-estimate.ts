/** Estimates, before any play is traced, whether the tasks of some hosts fit into the limit on the work. */
import { listDistinctScopes, listTaskFiles } from '../../analysis/playbooks/scope-files.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import type { PlaySide } from './play-side.js';

/** Tasks times hosts. Most tasks are only traced, which costs far less than a call. */
const maxSteps = 20_000;

/** Up to this many hosts, only the plays that select one of them count. */
const maxMatched = 50;

export function fitsLimit({ plays }: PlaySide, hosts: readonly string[]): boolean {
  const { project } = plays();
  let steps = 0;
  for (const play of project.plays) {
    const count =
      hosts.length > maxMatched
        ? hosts.length
        : hosts.filter((host) => plays().appliesTo(play, host) !== 'no').length;
    const scopes = count === 0 ? [] : listDistinctScopes(project, [play]);
    const { source, start, end } = play.node;
    steps += count * countItems(source.text.slice(start, end));
    for (const path of scopes.flatMap((scope) => listTaskFiles(project, scope))) {
      const read = project.files.all.read(path);
      steps += read.ok ? count * countInFile(read.value) : 0;
    }
    if (steps > maxSteps) return false;
  }
  return true;
}

/** A task is an item of a list that starts with a key. */
function countItems(text: string): number {
  return text.match(/^ *- [\w.{ ]+:/gm)?.length ?? 0;
}

const countInFile = /* @__PURE__ */ oncePerObject(({ text }: Source) => countItems(text));

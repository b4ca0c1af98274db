/** Each file that Ansible writes fits what `render` says, and nothing is open that a run does not decide. */
import type { System } from '../../../src/base/platform/system.js';
import type { Part } from '../../../src/query/render/show-content.js';
import { runCommandLine } from '../command-line.js';
import { show, type Verdict } from '../law/verdict.js';
import { hostNames, type Project } from './project.js';
import type { RealRun } from './real-files.js';

/** `at` is the parameter of a macro, which may be given a fact. */
const ofRun = /run_|ansible_(?!managed)|^at$/;

interface Rendered {
  readonly path: string;
  readonly status: string;
  readonly mode?: string;
  readonly replaced?: true;
  readonly conditions: readonly string[];
  readonly parts: readonly Part[];
}

/** The offsets at which the parts can end, if they begin at one of `starts`. */
function listEnds(
  parts: readonly Part[],
  text: string,
  starts: readonly number[],
): readonly number[] {
  return parts.reduce((offsets, part): readonly number[] => {
    if (part.kind === 'text')
      return offsets.flatMap((at) => (text.startsWith(part.text, at) ? at + part.text.length : []));
    const first = Math.min(...offsets);
    if (part.kind === 'hole')
      return Array.from({ length: text.length + 1 }, (_, at) => at).filter((at) => at >= first);
    const ends = new Set(part.branches.at(-1)?.written === 'else' ? [] : offsets);
    for (const branch of part.branches)
      for (let fresh = offsets; fresh.length > 0;) {
        fresh = listEnds(branch.parts, text, fresh).filter((at) => ends.size < ends.add(at).size);
        if (part.statement === 'if') break;
      }
    return [...ends];
  }, starts);
}

/** The code of each hole and each open block, apart from hidden secrets. */
function listOpen(parts: readonly Part[], hasPassword: boolean): readonly string[] {
  return parts.flatMap((part, index) => {
    if (part.kind === 'text' || (part.cause === 'secret' && !hasPassword)) return [];
    if (part.kind === 'hole') return part.written === 'newline' && index > 0 ? [] : part.written;
    const inner = part.branches.flatMap((one) => listOpen(one.parts, hasPassword));
    return [part.branches[0]?.written ?? '', ...inner];
  });
}

async function render(
  system: System,
  flags: readonly string[],
): Promise<ReadonlyMap<string, Rendered[]>> {
  const byPlace = new Map<string, Rendered[]>();
  for (const host of hostNames) {
    const { stdout, stderr } = await runCommandLine(system, ['render', host, '--json', ...flags]);
    if (stdout === '') throw new Error(stderr);
    for (const file of (JSON.parse(stdout) as { files: Rendered[] }).files) {
      const place = `${host} ${file.path}`;
      byPlace.set(place, [...(byPlace.get(place) ?? []), file]);
    }
  }
  return byPlace;
}

function judgeFit(
  byPlace: ReadonlyMap<string, Rendered[]>,
  { files }: RealRun,
  verdict: Verdict,
): void {
  for (const [place, { text = '', mode } = {}] of Object.entries(files)) {
    const candidates = [...byPlace].flatMap(([own, all]) =>
      new RegExp(`^${own.replaceAll(/⟦.*?⟧/g, '.*')}$`).test(place) ? all : [],
    );
    const fitting = candidates.filter(
      ({ parts, replaced }) => !replaced && listEnds(parts, text, [0]).includes(text.length),
    );
    verdict.count('law 1: files that Ansible wrote and that were compared');
    if (candidates.length === 0) verdict.fail('law 1: a file is not listed', place);
    else if (fitting.length === 0)
      verdict.fail(
        'law 1: a file does not fit',
        `${place}: ${show(text)}, not ${show(candidates)}`,
      );
    else if (!fitting.some((one) => one.mode === mode || !/^\d/.test(one.mode ?? '')))
      verdict.fail('law 1: a file has another mode', `${place}: ${mode}`);
  }
  for (const [place, all] of byPlace)
    if (files[place] === undefined && all.some(({ conditions }) => conditions.length === 0))
      verdict.fail('law 1: a certain file is not written', place);
}

/** `system` has the project of the first world. Only there does its password give the right secrets. */
export async function judgeRender(
  system: System,
  { isTangled, draft }: Project,
  runs: readonly RealRun[],
  verdict: Verdict,
): Promise<void> {
  for (const hasPassword of [false, true]) {
    const flags = hasPassword ? ['--reveal', '--vault-password-file', 'password.txt'] : [];
    const byPlace = await render(system, flags);
    for (const run of hasPassword ? runs.slice(0, 1) : runs) judgeFit(byPlace, run, verdict);
    for (const [place, all] of byPlace)
      for (const { status, parts, conditions } of all) {
        verdict.count(`law 1: results ${hasPassword ? 'with' : 'without'} the password: ${status}`);
        if (!/whole|holes/.test(status)) verdict.fail(`law 1: the status is ${status}`, place);
        const needless = [...conditions, ...listOpen(parts, hasPassword)].find(
          (code) =>
            code !== 'the destination is a folder' && (draft.isDecided || !ofRun.test(code)),
        );
        if (needless !== undefined && !isTangled)
          verdict.fail('law 1: a hole does not depend on a run', `${place}: ${needless}`);
      }
  }
}

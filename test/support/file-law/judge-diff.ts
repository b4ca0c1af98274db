/**
 * `diff --files` lists each file that differs, its certain changes are real, and it shows no secret.
 * All tasks here can be rendered, so it is not enough to name a source as not compared.
 */
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../command-line.js';
import { show, type Verdict } from '../law/verdict.js';
import type { RealFile, RealRun } from './real-files.js';
import { secretPattern } from './templates.js';

interface Comparison {
  readonly host_files: readonly {
    path: string;
    status: string;
    certain: boolean;
    host_set: number;
  }[];
  readonly host_sets: readonly (readonly string[])[];
}

export interface Edited {
  readonly edit: string;
  /** The texts of the project, by their paths. */
  readonly sides: Record<'old' | 'new', Record<string, string>>;
  /** For each world. */
  readonly before: readonly RealRun[];
  readonly after: readonly RealRun[];
}

function statusOf(old: RealFile | undefined, current: RealFile | undefined): string {
  if (show(old) === show(current)) return 'the same';
  if (old === undefined) return 'added';
  return current === undefined ? 'no_longer_written' : 'changed';
}

/** `no_log` names a file by its task. This finds the `dest` on the first side that has the task, with a hole for the item of a loop. */
function revealPath(path: string, sides: readonly Record<string, string>[]): string {
  const [, file, line] = /^⟦no_log: dest of (.+):(\d+)⟧$/.exec(path) ?? [];
  if (file === undefined) return path;
  for (const texts of sides) {
    const lines = texts[file]?.split('\n').slice(Number(line) - 1) ?? [];
    const [task = ''] = lines.join('\n').split('\n- ');
    const dest = /^ +dest: (.+)/m.exec(task)?.[1];
    if (dest !== undefined && task.includes('no_log: true'))
      return dest.replaceAll(/\{\{.*?\}\}/g, '⟦no_log⟧');
  }
  throw new Error(`no task fits ${path}`);
}

/** A hole stands for any text. */
function fits(realPlace: string, listedPlace: string): boolean {
  return new RegExp(`^${listedPlace.replaceAll(/⟦.*?⟧/g, '.*')}$`).test(realPlace);
}

/** `system` has the edit in its working tree. */
export async function judgeDiff(
  system: System,
  { edit, sides, before, after }: Edited,
  verdict: Verdict,
): Promise<void> {
  const diff = async (format: string): Promise<string> => {
    const { exitCode, stdout, stderr } = await runCommandLine(system, [
      'diff',
      '--files',
      '--format',
      format,
    ]);
    if (exitCode > 1) throw new Error(stderr);
    return stdout + (format === 'json' ? '' : stderr);
  };
  for (const format of ['text', 'markdown']) {
    const line = (await diff(format)).split('\n').find((one) => secretPattern.test(one));
    if (line !== undefined) verdict.fail(`law 3: ${format} shows a secret`, `${edit}: ${line}`);
  }
  const { host_files: files, host_sets: sets } = JSON.parse(await diff('json')) as Comparison;
  const listed = files.flatMap((file) => {
    // A file that another task still writes may change because its own task is deleted.
    const withTask = file.status === 'no_longer_written' ? [sides.old] : [sides.new, sides.old];
    const path = revealPath(file.path, withTask);
    if (path !== file.path) verdict.count('law 2: destinations that no_log hides');
    return (sets[file.host_set] ?? []).map((host) => ({ ...file, place: `${host} ${path}` }));
  });
  const listReal = (place: string): readonly string[] =>
    before.map((run, world) => statusOf(run.files[place], after[world]?.files[place]));
  const differs = (place: string): boolean => listReal(place).some((one) => one !== 'the same');
  const differing = [
    ...new Set([...before, ...after].flatMap((run) => Object.keys(run.files))),
  ].filter(differs);
  for (const place of differing) {
    const isListed = listed.some((one) => fits(place, one.place));
    verdict.count('law 2: files that differ');
    if (!isListed) verdict.fail('law 2: a changed file is not listed', `${edit}: ${place}`);
  }
  for (const { place, status, certain } of listed) {
    const meant = place.includes('⟦no_log') ? differing.filter((one) => fits(one, place)) : [place];
    verdict.count(
      `law 2: ${certain ? 'certain changes' : `possible changes that are ${meant.some(differs) ? 'real' : 'not seen'}`}`,
    );
    const isReal = before.every((_, world) => meant.some((one) => listReal(one)[world] === status));
    if (certain && !isReal)
      verdict.fail(
        'law 2: a certain change is not real',
        `${edit}: ${place} is ${status}, not ${show(meant.map(listReal))}`,
      );
  }
}

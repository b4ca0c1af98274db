/** The calls that Ansible makes fit the list of `tasks` in order: each that runs is there, and no other that is skipped or not listed. */
import type { System } from '../../../src/base/platform/system.js';
import type { ListedTask } from '../../../src/query/tasks/describe-entry.js';
import { runCommandLine } from '../command-line.js';
import { isMap } from '../law/draft.js';
import { show } from '../law/verdict.js';
import type { RealCall } from './real-calls.js';

export async function listTasks(
  system: System,
  host: string,
  flags: readonly string[],
): Promise<readonly ListedTask[]> {
  const { stdout, stderr } = await runCommandLine(system, [
    'tasks',
    host,
    '--json',
    '--playbook',
    'site.yml',
    ...flags,
  ]);
  if (stdout === '') throw new Error(stderr);
  return (JSON.parse(stdout) as { tasks: ListedTask[] }).tasks;
}

/** Ansible records neither a skipped task nor those of a few modules. */
export function isCall({ module, status }: ListedTask): boolean {
  return status !== 'skipped' && !/^(?:meta|setup|group_by|add_host)$/.test(module ?? '');
}

export async function listCalls(
  system: System,
  host: string,
  flags: readonly string[],
): Promise<readonly ListedTask[]> {
  return (await listTasks(system, host, flags)).filter(isCall);
}

/** A hole matches any text, and so does an open block. */
function fits(ours: unknown, real: unknown): boolean {
  if (Array.isArray(ours))
    return (
      Array.isArray(real) &&
      ours.length === real.length &&
      ours.every((item, index) => fits(item, real[index]))
    );
  if (isMap(ours))
    return (
      isMap(real) && Object.keys({ ...ours, ...real }).every((key) => fits(ours[key], real[key]))
    );
  if (typeof ours !== 'string' || !ours.includes('⟦')) return ours === real;
  const parts = ours
    .split(/⟦(?:if|for) [^]*⟦end\w+⟧\n?|⟦[^⟧]*⟧/)
    .map((part) => part.replaceAll(/[^\w\s]/g, '\\$&'));
  return new RegExp(`^${parts.join('[^]*')}$`).test(typeof real === 'string' ? real : show(real));
}

/** Older cores rename `cmd` when they load a task. */
function asFreeForm(args: unknown): unknown {
  if (!isMap(args) || !('cmd' in args)) return args;
  const { cmd, ...others } = args;
  return { ...others, _raw_params: cmd };
}

/** Undefined if the calls fit. */
export function findMisfit(
  listed: readonly ListedTask[],
  calls: readonly RealCall[],
): string | undefined {
  // How many calls the tasks so far can account for.
  let counts = new Set([0]);
  for (const { module, args, status, conditions, task } of listed) {
    const next = new Set(status === 'runs' ? [] : counts);
    const isNext = (count: number): boolean =>
      calls[count]?.module === module &&
      (module === 'validate_argument_spec' ||
        fits(asFreeForm(args), asFreeForm(calls[count].args)));
    for (const count of conditions.includes('its loop has items') ? next : counts)
      if (isNext(count)) next.add(count + 1);
    if (next.size === 0)
      return `${task} runs with ${show(args)}, but Ansible calls ${show(calls[Math.max(...counts)]?.args)}`;
    counts = next;
  }
  return counts.has(calls.length)
    ? undefined
    : `Ansible also calls ${show(calls[Math.max(...counts)]?.args)}`;
}

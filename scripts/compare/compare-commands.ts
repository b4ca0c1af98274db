/**
 * Asks `explain` and `get --evaluate` for single variables, and `hosts --evaluate` for all. They load
 * different parts of a project, but must give the same answers. Faults name paths, never values.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { redacted } from '../../src/base/secrecy/secrecy.js';
import { parsePath, pathText } from '../../src/base/text/path-text.js';
import { chooseVariables, type Leaf, type Question, type Variables } from './choose-variables.js';
import { writeProbes } from './probes.js';

interface Output {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

export type RunCommand = (args: readonly string[]) => Promise<Output>;

/** Calls `report` for each variable. Returns the reason if nothing could be compared. */
export async function compareCommands(
  run: RunCommand,
  flags: readonly string[],
  report: (question: Question, faults: readonly string[]) => void,
): Promise<string | undefined> {
  const listed = await run(['hosts', '--vars', ...flags]);
  if (listed.exitCode !== 0) return describeFailure('hosts', listed);
  const written = readHosts(listed);
  if (written.size === 0) return 'the inventory has no hosts';
  const folder = mkdtempSync(join(tmpdir(), 'compare-'));
  try {
    const source = writeProbes(folder, written);
    // A typed inventory cannot be merged with a second one, but it reads variables files too.
    const isTyped = (await run(['hosts', ...flags, '-i', source])).exitCode !== 0;
    const probes = isTyped ? ['--playbook-dir', folder] : ['-i', source];
    const ask: RunCommand = (args) => run([...args, '--json', ...flags, ...probes]);
    const evaluated = await ask(['hosts', '--vars', '--evaluate']);
    if (evaluated.exitCode !== 0) return describeFailure('hosts --evaluate', evaluated);
    const results = readHosts(evaluated);
    const listLeaves = async (host: string): Promise<readonly Leaf[]> => {
      const output = await ask(['explain', host]);
      if (output.exitCode === 0) return readLeaves(output);
      report({ host, name: '*', kind: 'all variables' }, [describeFailure('explain', output)]);
      return [];
    };
    for (const question of await chooseVariables(written, listLeaves))
      report(question, await findFaults(ask, question, results.get(question.host) ?? {}));
    return undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function findFaults(
  ask: RunCommand,
  { host, name }: Question,
  results: Variables,
): Promise<readonly string[]> {
  const path = pathText([name]);
  return [
    ...checkGet(await ask(['get', host, path, '--evaluate']), results[name]),
    ...checkExplain(await ask(['explain', host, path]), results),
  ];
}

function checkGet(output: Output, expected: unknown): readonly string[] {
  if (!isPlain(expected))
    return output.exitCode === 1 ? [] : [describeFailure('get, where hosts has no value,', output)];
  if (output.exitCode !== 0) return [describeFailure('get', output)];
  return isDeepStrictEqual(JSON.parse(output.stdout), expected) ? [] : ['get has another value'];
}

function checkExplain(output: Output, results: Variables): readonly string[] {
  if (output.exitCode !== 0) return [describeFailure('explain', output)];
  return readLeaves(output).flatMap(({ path, value, evaluations = [{ value }] }) => {
    const expected = (parsePath(path) ?? []).reduce<unknown>(
      (map, key) => (map as Variables | null | undefined)?.[key],
      results,
    );
    // Where plays disagree, `hosts` has no value, and `explain` has one for each play.
    const values = evaluations.map((evaluation) => evaluation.value);
    const agrees = isPlain(expected)
      ? values.every((result) => isDeepStrictEqual(result, expected))
      : values.some((result) => !isPlain(result) || !isDeepStrictEqual(result, values[0]));
    return agrees ? [] : `explain has another value for ${path}`;
  });
}

/** False for a value that is omitted, or that has an unknown or a secret part. */
function isPlain(value: unknown): boolean {
  const text = value === undefined ? redacted : JSON.stringify(value);
  return !text.includes(redacted) && !text.includes('"$unknown":');
}

function readHosts({ stdout }: Output): ReadonlyMap<string, Variables> {
  const { hosts } = JSON.parse(stdout) as { hosts: { name: string; vars: Variables }[] };
  return new Map(hosts.map(({ name, vars }) => [name, vars]));
}

function readLeaves({ stdout }: Output): readonly Leaf[] {
  return (JSON.parse(stdout) as { leaves: Leaf[] }).leaves;
}

function describeFailure(command: string, { exitCode, stderr }: Output): string {
  const lines = stderr.split('\n');
  const reason = lines.find((line) => /error/i.test(line)) ?? lines[0] ?? '';
  return `${command} exits with ${exitCode}: ${reason.slice(0, 300)}`;
}

/** What the commands say about a project, reduced to what the law compares with real plays. */
import { relative } from 'node:path';
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine, type CommandOutput } from '../command-line.js';
import { isMap, variableNames, type Data } from './draft.js';
import { extraVarsFile, hostNames, iniInventory, type Project } from './project.js';

/** An answer of `get` or `hosts`. Without a value, it says that the variable is not defined. */
export interface Statement {
  readonly command: string;
  readonly value: unknown;
  /** Empty if the answer is given as certain. */
  readonly warning: string;
}

export interface Evaluation {
  readonly play?: { readonly name: string };
  readonly status: string;
  readonly value?: unknown;
  readonly notes?: readonly string[];
}

interface Leaf {
  readonly path: string;
  readonly value?: unknown;
  readonly evaluations?: readonly Evaluation[];
}

interface Explanation {
  readonly leaves?: readonly Leaf[];
  readonly unread?: readonly { message: string }[];
  readonly plays?: readonly {
    readonly seen_by: readonly { name: string; role?: string; certain: boolean }[];
    readonly leaves: readonly Leaf[];
    readonly possible_values: readonly { kind: string; value?: unknown }[];
    readonly reads: readonly { place: { file: string; line: number } }[];
    readonly more_reads: boolean;
  }[];
}

/** One item of `plays` in `explain --json`. */
export interface Block {
  readonly seenBy: readonly { name: string; role?: string; certain: boolean }[];
  readonly value: unknown;
  readonly evaluations: readonly Evaluation[];
  readonly possible: readonly { kind: string; value?: unknown }[];
  /** Each as `PATH:LINE`. */
  readonly reads: readonly string[];
  readonly hasMoreReads: boolean;
}

/** All that is said about one variable of one host in one playbook. */
export interface Answer {
  readonly playbook: string;
  readonly host: string;
  readonly name: string;
  readonly get: Statement;
  /** Asked for this host alone, and for all hosts. */
  readonly hosts: Statement;
  readonly allHosts: Statement;
  /** With `--evaluate`, if the value is a template. */
  readonly evaluated: readonly Statement[];
  readonly blocks: readonly Block[];
  readonly evaluations: readonly Evaluation[];
  readonly unread: readonly string[];
}

const extraVars = ['-e', `@${extraVarsFile}`];

type Run = (...args: string[]) => Promise<CommandOutput>;

export async function askAboutValues(system: System, project: Project): Promise<Answer[]> {
  const answers: Answer[] = [];
  // For an INI inventory, each command starts Ansible.
  const isCostly = project.inventory === iniInventory;
  const hosts = isCostly ? [hostNames[project.seed % hostNames.length] ?? ''] : hostNames;
  for (const playbook of project.playbooks) {
    const run: Run = (...args) =>
      runCommandLine(system, [...args, '--playbook', playbook, ...extraVars]);
    for (const name of variableNames) {
      const table = await askHosts(run, name);
      for (const host of hosts) {
        const get = await askGet(run, host, name);
        const isTemplate = name === 't0' || JSON.stringify([get.value]).includes('{{');
        const evaluated = isTemplate
          ? [
              await askGet(run, host, name, '--evaluate'),
              (await askHosts(run, name, '--host', host, '--evaluate'))(host),
            ]
          : [];
        answers.push({
          ...{ playbook, host, name, get, evaluated, allHosts: table(host) },
          hosts: (await askHosts(run, name, '--host', host))(host),
          ...readExplanation(await run('explain', host, name, '--json'), name, system.cwd),
        });
      }
    }
  }
  return answers;
}

/** These lines do not put a value in doubt. */
export const plainRemark = /has no variable|no play applies to|the result assumes that/;

function warningIn({ stderr }: CommandOutput): string {
  return stderr.split('\n').find((line) => line !== '' && !plainRemark.test(line)) ?? '';
}

async function askGet(run: Run, host: string, name: string, ...flags: string[]) {
  const output = await run('get', host, name, '--json', ...flags);
  const value: unknown = output.exitCode === 0 ? JSON.parse(output.stdout) : undefined;
  return { command: ['get', ...flags].join(' '), value, warning: warningIn(output) };
}

async function askHosts(run: Run, name: string, ...flags: string[]) {
  const output = await run('hosts', '--format', 'csv', '--columns', `host,vars.${name}`, ...flags);
  if (output.exitCode !== 0) throw new Error(`hosts failed: ${output.stderr}`);
  return (host: string): Statement => {
    const cell = new RegExp(`^${host},(.*)$`, 'm').exec(output.stdout)?.[1] ?? '';
    const text = cell.replace(/^"(.*)"$/, '$1').replaceAll('""', '"');
    const value: unknown = text.startsWith('{"') ? JSON.parse(text) : text || undefined;
    const command = ['hosts', ...flags.filter((flag) => flag !== host)].join(' ');
    return { command, value, warning: warningIn(output) };
  };
}

export function readExplanation({ stdout, stderr }: CommandOutput, name: string, folder: string) {
  if (stdout === '' && !stderr.includes('has no variable'))
    throw new Error(`explain failed: ${stderr}`);
  const { leaves = [], plays = [], unread = [] } = JSON.parse(stdout || '{}') as Explanation;
  const evaluationsOf = (own: readonly Leaf[]) =>
    own.flatMap(({ path, evaluations = [] }) => (path === name ? evaluations : []));
  const blocks = plays.map((block) => ({
    seenBy: block.seen_by,
    value: joinLeaves(block.leaves, name),
    evaluations: evaluationsOf(block.leaves),
    possible: block.possible_values,
    reads: block.reads.map(({ place }) => `${relative(folder, place.file)}:${place.line}`),
    hasMoreReads: block.more_reads,
  }));
  const messages = unread.map(({ message }) => message);
  return { blocks, evaluations: evaluationsOf(leaves), unread: messages };
}

function joinLeaves(leaves: readonly Leaf[], name: string): unknown {
  const valued = leaves.filter(({ value }) => value !== undefined);
  const entries = valued
    .filter(({ path }) => path !== name)
    .map(({ path, value }) => [path.slice(name.length + 1), value]);
  return entries.length > 0 ? Object.fromEntries(entries) : valued[0]?.value;
}

/** What `diff` says about the working tree. */
export interface Comparison {
  /** Changes and the results below them. `variable` is absent if a change is of something else. */
  readonly changes: readonly { variable: string | undefined; hosts: readonly string[] }[];
  /** The field `not_compared` as text. */
  readonly notCompared: string;
  readonly error: string | undefined;
}

export async function askAboutEdit(system: System): Promise<Comparison> {
  const command = ['diff', '--json', '--tasks', ...extraVars];
  const { exitCode, stdout, stderr } = await runCommandLine(system, command);
  if (exitCode > 1) return { changes: [], notCompared: '', error: stderr };
  const { not_compared: notCompared = [], host_sets: sets, ...rest } = JSON.parse(stdout) as Data;
  const list = (item: unknown, outer?: string): Comparison['changes'] => {
    if (Array.isArray(item)) return item.flatMap((own) => list(own, outer));
    if (!isMap(item)) return [];
    const isVariable = Array.isArray(item.keys) && (item.subject ?? 'variable') === 'variable';
    const variable = isVariable ? (item.keys as string[])[0] : outer;
    const hosts = (sets as string[][])[Number(item.host_set)];
    const own = hosts !== undefined || 'subject' in item ? [{ variable, hosts: hosts ?? [] }] : [];
    return [...own, ...list(Object.values(item), variable)];
  };
  return { changes: list(rest), notCompared: JSON.stringify(notCompared), error: undefined };
}

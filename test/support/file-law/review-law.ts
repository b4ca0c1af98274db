/**
 * `diff --tasks`, with real plays as the judge, on random projects before and after one edit. Each is also reviewed without its hosts.
 * `DIFF_PROJECTS` sets their number, `SYSTEM_PROJECTS` that of the ones in `system-role.ts`, and `SEED` the seed of the first. A project that fails is written to `build/failures/review-law/FAMILY/VERSION/SEED/`.
 */
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, type Ansible } from '../ansible.js';
import { startAnsible, type AnsibleServer } from '../ansible-server.js';
import { runCommandLine, type CommandOutput } from '../command-line.js';
import { callEdits, veil } from './call-edits.js';
import { buildProjectWithCalls } from './calls.js';
import { editProject, type Edit } from './edits.js';
import { hideHosts } from './hide-hosts.js';
import { buildSidesWithLongerWord, judgeLongerWord } from './longer-word.js';
import { describeMachine } from './machine.js';
import { hostNames, renderProject, type Project } from './project.js';
import { useRealEdits, type RealEdit } from './real-edits.js';
import { buildSystemRole, systemEdits } from './system-role.js';
import { secretPattern } from './templates.js';
import { startVerdicts, type Verdict } from '../law/verdict.js';
import { testRepository } from '../repository.js';

const firstSeed = Number(process.env.SEED ?? 1);

interface Family {
  readonly name: string;
  readonly count: number;
  readonly build: (seed: number) => Project;
  readonly edits: Readonly<Record<string, Edit>>;
}

const families: readonly Family[] = [
  {
    name: 'projects',
    count: Number(process.env.DIFF_PROJECTS ?? 3),
    build: buildProjectWithCalls,
    edits: callEdits,
  },
  {
    name: 'system-roles',
    count: Number(process.env.SYSTEM_PROJECTS ?? 3),
    build: buildSystemRole,
    edits: systemEdits,
  },
];

/** The outputs for people. The gate only adds to a review, so one of them has its warnings. */
const publicViews = [['--verbose', '--fail-on', 'warning'], ['--markdown']];

type Sides = readonly Record<string, string>[];
type Diff = (flags: readonly string[], env?: object) => Promise<CommandOutput>;

interface Review extends Record<
  'tasks' | 'host_files' | 'not_compared' | 'changes',
  { host_set: number; certain?: boolean; module?: string; subject?: string }[]
> {
  host_sets: string[][];
  assumptions: string[];
  unexplained: unknown[];
  hosts_known?: boolean;
  equal: boolean;
}

/** With `server`, no command has to wait for Ansible to start. */
function openDiff(ansible: Ansible, [old = {}, current]: Sides, server?: AnsibleServer): Diff {
  const { root, write, system } = testRepository(old);
  const machine = describeMachine(ansible);
  write({ ...Object.fromEntries(Object.keys(old).map((path) => [path, undefined])), ...current });
  return async (flags, more) => {
    const env = { ...machine, ...more };
    const args = ['diff', '--playbook', 'site.yml', ...flags];
    const output = await runCommandLine({ ...(server?.systemIn(root) ?? system()), env }, args);
    if (output.stdout === '') throw new Error(`exit code ${output.exitCode}: ${output.stderr}`);
    return output;
  };
}

function hostsOf({ host_sets: sets }: Review, entries: Review['tasks']): readonly string[] {
  return entries.flatMap((entry) => sets[entry.host_set] ?? []);
}

async function judgeReview(
  diff: Diff,
  edit: string,
  changed: readonly string[],
  verdict: Verdict,
): Promise<void> {
  const { stdout: json } = await diff(['--tasks', '--json']);
  const review = JSON.parse(json) as Review;
  const entries = [...review.tasks, ...review.host_files];
  // Ansible records neither the start of a play nor `meta`.
  const certain = hostsOf(
    review,
    entries.filter((one) => one.certain && one.module !== 'play' && one.module !== 'meta'),
  );
  for (const host of hostNames) {
    const [isNamed, differs] = [hostsOf(review, entries).includes(host), changed.includes(host)];
    verdict.count(
      `hosts that ${differs ? 'differ' : 'are the same'}, ${certain.includes(host) ? 'certain' : `named: ${isNamed}`}`,
    );
    if (differs && !isNamed) verdict.fail('a change is missed', `${edit}: ${host}`);
    if (!differs && certain.includes(host))
      verdict.fail('a certain change is not real', `${edit}: ${host}`);
  }
  if (json !== (await diff(['--tasks', '--json'], { INVENTORY_SCRIPT_COMPARE_ALL: '1' })).stdout)
    verdict.fail('skipping changes the output', edit);
  for (const shown of publicViews) {
    const line = findLine(await diff(['--tasks', ...shown]), secretPattern);
    if (line !== undefined) verdict.fail('a secret is shown', `${edit}: ${line}`);
  }
}

/** Ansible rejects an ordinary inventory whose own variables are broken. `diff` then names the file, and stops. */
const rejection =
  /^Error: exit code 2: [^]*(?:group|host)_vars\/\S+ error: Ansible reports: .*YAML/;

/** Whether a file that the veil has removed sets a name which the rest reads with `is defined` or `default`. */
function hidesGuardedName(sides: Sides, veiled: Sides): boolean {
  return sides.some((files, index) => {
    const rest = veiled[index] ?? {};
    const guarded = Object.values(rest)
      .join('\n')
      .match(/\w+(?= is (?:not )?defined| \| default)/g);
    return Object.entries(files).some(
      ([path, text]) =>
        !(path in rest) && guarded?.some((name) => new RegExp(`^ *${name}:`, 'm').test(text)),
    );
  });
}

async function judgeVeiled(
  diff: Diff,
  { what, hidesName }: { what: string; hidesName: boolean },
  real: RealEdit,
  verdict: Verdict,
): Promise<void> {
  const output = await diff(['--tasks', '--json']).catch((error: unknown) => {
    if (what.endsWith('variables are broken') && rejection.test(String(error))) return undefined;
    throw error;
  });
  if (output === undefined) {
    verdict.count('edits in which Ansible rejects the inventory');
    return;
  }
  const review = JSON.parse(output.stdout) as Review;
  if (hidesName && review.assumptions.some((text) => text.includes('undefined variables'))) {
    verdict.count('edits in which a missing role breaks a stated assumption');
    return;
  }
  const named = hostsOf(review, [...review.tasks, ...review.host_files, ...review.not_compared]);
  const touched = hostsOf(
    review,
    review.changes.filter(({ subject }) => subject === 'variable'),
  );
  const isAssumed = (host: string): boolean =>
    !touched.includes(host) && review.assumptions.some((text) => text.includes('of other hosts'));
  for (const host of real.changed)
    if (review.equal || (!named.includes(host) && !isAssumed(host)))
      verdict.fail('knowing less gives an all-clear', `${what}: ${host}`);
  if (await clearsChangedFiles(diff, real, [])) verdict.fail('--files gives an all-clear', what);
}

async function clearsChangedFiles(
  diff: Diff,
  real: RealEdit,
  flags: readonly string[],
): Promise<boolean> {
  const allClear = /no file on a host changes|^no differences/;
  return real.changesFiles && findLine(await diff(['--files', ...flags]), allClear) !== undefined;
}

/** A hole such as `⟦port⟧` has the same brackets, but no variable has the name of a group. */
const standInName = /⟦(?:all|web|db|\*|stand-ins)(?:⟧|:&)/;

async function judgeWithoutHosts(
  diff: Diff,
  edit: string,
  real: RealEdit,
  verdict: Verdict,
): Promise<void> {
  const fail = (kind: string, detail = ''): void => {
    verdict.fail(`without hosts, ${kind}`, `${edit}: ${detail}`);
  };
  const flags = ['--tasks', '--without-hosts'];
  const { exitCode, stdout } = await diff([...flags, '--json']);
  const review = JSON.parse(stdout) as Review;
  const entries = review.tasks.length + review.host_files.length;
  const doubts = review.not_compared.length + review.unexplained.length;
  const answer = (entries > 0 && 'an entry') || (doubts > 0 && 'a doubt') || 'neither';
  const differs = real.changed.length > 0;
  verdict.count(`without hosts, edits that ${differs ? 'change a' : 'change no'} call: ${answer}`);
  if (review.hosts_known !== false) fail('the hosts count as known');
  if (differs && (exitCode !== 1 || answer === 'neither')) fail('a change is missed');
  for (const shown of publicViews) {
    const output = await diff([...flags, ...shown]);
    const [secret, name] = [secretPattern, standInName].map((text) => findLine(output, text));
    if (secret !== undefined) fail('a secret is shown', secret);
    if (name !== undefined) fail('a stand-in is named', name);
  }
  if (await clearsChangedFiles(diff, real, ['--without-hosts'])) fail('--files gives an all-clear');
}

function findLine({ stdout }: CommandOutput, pattern: RegExp): string | undefined {
  return stdout.split('\n').find((line) => pattern.test(line));
}

interface Judge {
  readonly ansible: Ansible;
  readonly playEdits: ReturnType<typeof useRealEdits>;
}

async function judgeBatch(
  { build, edits, seeds }: Family & { seeds: readonly number[] },
  { ansible, playEdits }: Judge,
  server: AnsibleServer,
  verdicts: ReturnType<typeof startVerdicts>,
): Promise<void> {
  const cases = seeds.map((seed) => {
    const edited = build(seed);
    return {
      seed,
      edit: editProject(edited, edits),
      projects: [build(seed), edited],
      world: seed % 2,
    };
  });
  const all = await playEdits(cases);
  for (const [index, { seed, edit, projects }] of cases.entries()) {
    const [real = expect.fail('no answer'), verdict] = [all[index], verdicts.about(seed)];
    const sides = projects.map((project) => renderProject(project, 0));
    try {
      if (real.error !== undefined) throw new Error(`${edit}: Ansible says ${real.error}`);
      await judgeReview(openDiff(ansible, sides), edit, real.changed, verdict);
      await judgeWithoutHosts(openDiff(ansible, hideHosts(sides), server), edit, real, verdict);
      if (build === buildProjectWithCalls) {
        const planted = openDiff(ansible, buildSidesWithLongerWord(seed), server);
        for (const shown of publicViews)
          judgeLongerWord((await planted(['--tasks', ...shown])).stdout, verdict);
      }
      const veiled = real.changed.length === 0 ? undefined : veil(sides, seed);
      if (veiled) verdict.count(`edits in which ${veiled.name}`);
      if (veiled)
        await judgeVeiled(
          openDiff(ansible, veiled.sides),
          { what: `${edit}, and ${veiled.name}`, hidesName: hidesGuardedName(sides, veiled.sides) },
          real,
          verdict,
        );
    } catch (error) {
      verdict.fail('a command fails', String(error instanceof Error ? error.stack : error));
    }
    verdicts.keep(seed, sides[0] ?? {}, sides[1] ?? {});
  }
}

export function testReviewLaw(ansible: Ansible, age: 'oldest' | 'newest'): void {
  const playEdits = useRealEdits(`review-law-${age}`, ansible);
  for (const family of families) testFamily({ ansible, playEdits }, family);
}

function testFamily(judge: Judge, family: Family): void {
  const { ansible } = judge;
  const { name, count: editCount } = family;
  it(`diff --tasks names each host whose real calls differ, in ${editCount} edits of ${name} from SEED=${firstSeed} on ansible-core ${ansible.version}`, async function () {
    const verdicts = startVerdicts(
      join(projectRoot, 'build/failures/review-law', name, ansible.version),
    );
    const seeds = Array.from({ length: editCount }, (_, index) => firstSeed + index);
    const server = await startAnsible(ansible);
    try {
      while (seeds.length > 0)
        await judgeBatch({ ...family, seeds: seeds.splice(0, 10) }, judge, server, verdicts);
    } finally {
      server.stop();
    }
    for (const what of [...verdicts.counts.keys()].sort())
      console.log(`${String(verdicts.counts.get(what)).padStart(12)}  ${what}`);
    expect(verdicts.describeFailures().join('\n')).to.equal('');
    expect([...verdicts.counts.keys()].join()).to.contain('hosts that differ');
  });
}

/** `get --playbook` and `explain` against real plays on random projects. `PLAY_PROJECTS` sets their number. */
import { expect } from 'chai';
import fc from 'fast-check';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { useConfirmations } from '../../support/confirmed.js';
import { writeFiles } from '../../support/repository.js';
import { hostNames, roleProject, variableNames } from '../../support/role-projects.js';
import { playRunner, runPlays } from '../../support/seen-values.js';

const count = Number(process.env.PLAY_PROJECTS ?? 10);

interface Block {
  readonly seen_by: readonly { name: string; role?: string }[];
  readonly leaves: readonly { path: string; value?: unknown }[];
  readonly possible_values: readonly { value?: unknown }[];
}

interface Claim {
  readonly host: string;
  readonly name: string;
  /** What `get` states without a warning; `UNSET` if it says that there is no such variable. */
  readonly certain: unknown;
  readonly blocks: readonly Block[];
}

async function listClaims(cwd: string, env: Record<string, string>): Promise<Claim[]> {
  const claims: Claim[] = [];
  for (const host of hostNames)
    for (const name of variableNames) {
      const run = (command: string) =>
        runCommandLine({ ...nodeSystem, cwd, env }, [
          command,
          host,
          name,
          '--json',
          '-i',
          'inventory/inventory.yaml',
          '--playbook',
          'site.yml',
        ]);
      const { exitCode, stdout, stderr } = await run('get');
      const isUnset = stderr.includes('has no variable') && !stderr.includes('warning');
      const certain: unknown = exitCode === 0 && stderr === '' ? JSON.parse(stdout) : undefined;
      const { plays = [] } = JSON.parse((await run('explain')).stdout || '{}') as {
        plays?: Block[];
      };
      claims.push({ host, name, certain: isUnset ? 'UNSET' : certain, blocks: plays });
    }
  return claims;
}

/** The values that `explain` allows in a role. A map is known by its key `last`. */
function listAllowed({ name, blocks }: Claim, play: string, role: string): unknown[] {
  const isInPlay = (seen: Block['seen_by'][number]): boolean =>
    seen.name === play && (seen.role ?? role) === role;
  return blocks
    .filter((block) => block.seen_by.some(isInPlay))
    .flatMap(({ leaves, possible_values: possible }) => [
      leaves.find(({ path, value }) => value !== undefined && [name, `${name}.last`].includes(path))
        ?.value ?? 'UNSET',
      ...possible.map(({ value }) => labelOf(value)),
    ]);
}

function labelOf(value: unknown): unknown {
  return typeof value === 'object' && value !== null && 'last' in value ? value.last : value;
}

/** Returns the number of certain values that a play has confirmed. */
function checkClaims(claims: readonly Claim[], output: string, label: string): number {
  expect(output, label)
    .to.include('PLAY RECAP')
    .and.not.match(/failed=[1-9]/);
  const printed = [...output.matchAll(/SAW (\S+) (\S+) (\S+) ([\w+/=]+)"/g)].map(
    ([, play = '', role = '', host, text = '']) => ({
      play,
      role,
      host,
      values: JSON.parse(atob(text)) as Record<string, unknown>,
    }),
  );
  return claims.filter((claim) => {
    const { host, name, certain } = claim;
    const own = printed.filter((line) => line.host === host);
    const where = `${name} of ${host} ${label}`;
    for (const { play, role, values } of own)
      expect(listAllowed(claim, play, role), `explain in ${play} ${role}: ${where}`).to.include(
        labelOf(values[name]),
      );
    const outside = own.filter(({ role }) => role === '-').map(({ values }) => values[name]);
    if (certain === undefined || outside.length === 0) return false;
    // Plays without the variable do not count.
    const counted = outside.filter((value) => value !== 'UNSET');
    for (const value of counted) expect(certain, `get ${where}`).to.deep.equal(value);
    return counted.length > 0;
  }).length;
}

describe('a real play sees what get states as certain, and one of the values that explain lists', function () {
  const projects = fc.sample(roleProject, count);
  const confirm = useConfirmations('role-values', [new URL(import.meta.url), playRunner]);
  const settings: Record<string, string>[] = [
    {},
    {},
    { ANSIBLE_HASH_BEHAVIOUR: 'merge' },
    { ANSIBLE_PRIVATE_ROLE_VARS: 'true' },
    { ANSIBLE_PRIVATE_ROLE_VARS: 'false' },
  ];

  for (const env of new Map(settings.map((own) => [JSON.stringify(own), own])).values())
    it(`with the settings ${JSON.stringify(env)}`, async () => {
      const share = projects.filter(
        (_, index) => JSON.stringify(settings[index % settings.length]) === JSON.stringify(env),
      );
      const claims = new Map<string, Claim[]>();
      for (const files of share) {
        const folder = temporaryFolder('project');
        writeFiles(folder, files);
        claims.set(folder, await listClaims(folder, env));
      }
      const versions = await ansibleVersions();
      expect(versions).to.not.be.empty;
      // The projects of a setting are one case, since each alone need not have a certain value.
      const all = JSON.stringify([env, share, [...claims.values()]]);
      const anywhere = [...claims.keys()].reduce(
        (text, folder) => text.replaceAll(folder, ''),
        all,
      );
      for (const ansible of versions)
        await confirm(ansible, [anywhere], async () => {
          const plays = await runPlays(
            ansible,
            [...claims.keys()],
            ['-i', 'inventory/hosts.ini', '-c', 'local', 'site.yml'],
            env,
          );
          const counts = [...claims.values()].map((own, index) =>
            checkClaims(
              own,
              plays[index]?.output ?? '',
              `on ${ansible.label} in\n${JSON.stringify(share[index])}`,
            ),
          );
          const confirmed = counts.reduce((sum, number) => sum + number, 0);
          expect(confirmed, 'certain values').to.be.at.least(1);
          if (process.env.PLAY_PROJECTS !== undefined)
            console.log(
              `      ${ansible.label}: ${confirmed} certain values in ${share.length} projects`,
            );
        });
    });
});

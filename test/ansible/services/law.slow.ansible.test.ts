/**
 * The roles of services run as in a plain playbook with one play for each service and batch.
 * `SERVICE_PROJECTS` sets the number of projects, and `SEED` the seed of the first; the next has the next seed.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { ansibleVersions, isAtLeast } from '../../support/ansible.js';
import { useRoleConfirmations } from '../../support/confirmed-roles.js';
import {
  deploy,
  event,
  notifying,
  ownPlay,
  runPlay,
  type PlayResult,
  type RoleProject,
} from '../../support/service-roles.js';

const firstSeed = Number(process.env.SEED ?? 1);
const seeds = Array.from(
  { length: Number(process.env.SERVICE_PROJECTS ?? 2) },
  (_, index) => firstSeed + index,
);

const roleNames = ['proxy', 'cache', 'app'];
const serviceNames = ['s1', 's2', 's3'];

const someOf = (names: readonly string[], minLength: number, maxLength = names.length) =>
  fc.shuffledSubarray([...names], { minLength, maxLength });
const exactly = <T>(item: fc.Arbitrary<T>, length: number) =>
  fc.array(item, { minLength: length, maxLength: length });

const arbitraryFleet = fc.record({
  roles: exactly(
    fc.record({ dependencies: someOf(['nginx', 'base'], 0), hasCommonHandler: fc.boolean() }),
    roleNames.length,
  ),
  services: exactly(
    fc.record({
      order: fc.constantFrom(1, 2, 3, 4, 5),
      roles: someOf(roleNames, 1, 2),
      hasVars: exactly(fc.boolean(), 2),
      hasTaskFiles: fc.boolean(),
    }),
    serviceNames.length,
  ),
  hosts: exactly(fc.record({ names: someOf(serviceNames, 1), losesOne: fc.boolean() }), 3),
});
type Fleet = typeof arbitraryFleet extends fc.Arbitrary<infer T> ? T : never;

/** Each role notifies its dependencies, its own handlers, and with `vars` also the next role. */
function listRoleFiles({ roles }: Fleet): Record<string, unknown> {
  const files: Record<string, unknown> = {};
  for (const name of ['nginx', 'base']) {
    files[`roles/${name}/tasks/main.yml`] = [event(`dependency ${name}`, { tags: 'config' })];
    files[`roles/${name}/handlers/main.yml`] = [event(`reload ${name}`, { name })];
  }
  for (const [index, { dependencies, hasCommonHandler }] of roles.entries()) {
    const name = roleNames[index] ?? '';
    const value = `${name} {{ ${name}_value }}`;
    const own = hasCommonHandler ? 'restart' : `restart ${name}`;
    files[`roles/${name}/meta/main.yml`] = { dependencies };
    files[`roles/${name}/defaults/main.yml`] = { [`${name}_value`]: 0, [`${name}_next`]: name };
    files[`roles/${name}/tasks/main.yml`] = [
      notifying(`role ${value}`, [own, ...dependencies]),
      { ...notifying(`config ${name}`, `{{ ${name}_next }}`), tags: 'config' },
      event(`once ${name}`, { run_once: true, tags: 'config' }),
    ];
    files[`roles/${name}/handlers/main.yml`] = [
      event(`restart ${value}`, { name: own }),
      event(`handler ${value}`, { name }),
    ];
  }
  return files;
}

function describeProject(fleet: Fleet, serial: number): RoleProject {
  const files = listRoleFiles(fleet);
  const services = fleet.services.map(({ order, roles, hasVars, hasTaskFiles }, index) => {
    const name = serviceNames[index] ?? '';
    files[`${name}-pre.yml`] = [event(`pre ${name}`)];
    // Core 2.14 may run the first task after handlers apart for each host, also in a plain play.
    files[`${name}-post.yml`] = [event(`post ${name}`), event(`once ${name}`, { run_once: true })];
    const entries = roles.map((role, at) => {
      const value = `${name} on {{ inventory_hostname }}`;
      const vars = { [`${role}_value`]: value, [`${role}_next`]: roles[at + 1] ?? role };
      return hasVars[at] === true ? { role, vars } : role;
    });
    const taskFiles = { pre_tasks: `${name}-pre.yml`, post_tasks: `${name}-post.yml` };
    return {
      name,
      hasTaskFiles,
      fields: { order, roles: entries, ...(hasTaskFiles && taskFiles) },
    };
  });
  files['plain.yml'] = (serial === 0 ? ['all'] : ['all[0:1]', 'all[2]']).flatMap((batch) =>
    services
      .toSorted((a, b) => a.fields.order - b.fields.order)
      .map(({ name, hasTaskFiles, fields }) => ({
        hosts: `${batch},&service_${name}`,
        pre_tasks: hasTaskFiles ? [{ import_tasks: `${name}-pre.yml` }] : [],
        roles: fields.roles,
        post_tasks: hasTaskFiles ? [{ import_tasks: `${name}-post.yml` }] : [],
      })),
  );
  const orderOf = (written: string): number | undefined =>
    services.find(({ name }) => written.endsWith(name))?.fields.order;
  const hosts = fleet.hosts.map(({ names, losesOne }, index) => {
    const absent = losesOne ? serviceNames.find((name) => !names.includes(name)) : undefined;
    // Only the services of different hosts may have the same order.
    const byOrder = new Map(
      [...(absent ? [`-${absent}`] : []), ...names].map((name) => [orderOf(name), name]),
    );
    return [`h${index + 1}`, [...byOrder.values()]] as const;
  });
  return {
    services: Object.fromEntries(services.map(({ name, fields }) => [name, fields])),
    hosts: Object.fromEntries(hosts),
    files,
    play: { serial },
  };
}

/** All services of a batch are one play, in which Ansible runs a dependency once for each host. */
function dropRepeatedDependencies({ byHost }: PlayResult): PlayResult['byHost'] {
  return Object.fromEntries(
    Object.entries(byHost).map(([host, texts]) => [
      host,
      texts.filter((text, at) => !text.startsWith('dependency') || texts.indexOf(text) === at),
    ]),
  );
}

/** Core 2.14 loads a dependency, and a role without `vars`, only once, so its handlers keep that place in a flush. */
function moveSharedFirst({ services }: Fleet, byHost: PlayResult['byHost']): PlayResult['byHost'] {
  const plain = services.flatMap(({ roles, hasVars }) => roles.filter((_, at) => !hasVars[at]));
  const repeated = plain.filter((role, at) => plain.indexOf(role) < at);
  const isShared = (text: string): boolean =>
    text.startsWith('reload') || repeated.some((role) => text.endsWith(` ${role} 0`));
  const reorder = (flush: string): string => {
    const texts = flush.split('|');
    return [...texts.filter(isShared).toSorted(), ...texts.filter((text) => !isShared(text))].join(
      '|',
    );
  };
  const flushes = /(?:reload|restart|handler) [^|]*(?:\|(?:reload|restart|handler) [^|]*)*/g;
  return Object.fromEntries(
    Object.entries(byHost).map(([host, texts]) => [
      host,
      texts.join('|').replace(flushes, reorder).split('|'),
    ]),
  );
}

/** These events are printed by one host at a time, so their order across hosts is fixed. */
function listRunOnce({ events }: PlayResult): PlayResult['events'] {
  return events.filter(({ text }) => text.startsWith('once'));
}

const confirm = useRoleConfirmations('service-law', import.meta.url);

for (const ansible of await ansibleVersions())
  describe(`the roles of services run as in a plain playbook, with ${ansible.label}`, function () {
    const normalise: typeof moveSharedFirst = isAtLeast(ansible, 2, 15)
      ? (_, byHost) => byHost
      : moveSharedFirst;

    for (const seed of seeds) {
      const serial = seed % 3 === 2 ? 2 : 0;
      const tags = seed % 4 === 2 ? ['--tags', 'config'] : [];

      it(`for the seed ${seed}`, async () => {
        const [fleet] = fc.sample(arbitraryFleet, { seed, numRuns: 1 });
        if (fleet === undefined) throw new Error('no sample');
        const project = describeProject(fleet, serial);
        const check = async (cwd: string): Promise<void> => {
          const plain = await runPlay(ansible, cwd, ['plain.yml', ...tags]);
          expect([plain.code, plain.events.length > 0], plain.output).to.deep.equal([0, true]);
          const batches = serial === 0 ? [] : ['-e', `services_serial=${serial}`];
          for (const args of [[deploy, ...batches], [ownPlay]]) {
            const result = await runPlay(ansible, cwd, [...args, ...tags]);
            const title = `${args.join(' ')}: ${JSON.stringify([project.services, project.hosts])}`;
            expect(result.code, result.output).to.equal(0);
            expect(normalise(fleet, result.byHost), title).to.deep.equal(
              normalise(fleet, dropRepeatedDependencies(plain)),
            );
            expect(listRunOnce(result), title).to.deep.equal(listRunOnce(plain));
          }
        };
        await confirm(ansible, project, check, seed);
      });
    }
  });

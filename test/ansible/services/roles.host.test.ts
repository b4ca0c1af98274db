/** Roles, task files and batches. Every host of the inventory is the throw-away host, which refuses the user `nobody`. */
import { expect } from 'chai';
import { exampleVersions } from '../../support/ansible.js';
import { useHostProject } from '../../support/services/host-project.js';

/** What the tasks and handlers of one host printed, in order. */
function listEvents(output: string, host: string): string[] {
  return Array.from(output.matchAll(/"msg": "event (\w+) (.*)"/g)).flatMap(([, name, event = '']) =>
    name === host ? event : [],
  );
}

const first = [
  'pre without defaults',
  'role one',
  'restart of one',
  'listener of one',
  'post without defaults',
];
const second = ['role two', 'restart of two', 'listener of two'];
const computedHosts = '  - {name: e, tags: [front]}\n  - {name: f, tags: [store]}\n';

for (const ansible of await exampleVersions()) {
  describe(`the roles and task files of services, with ${ansible.label}`, function () {
    const { deploy, change } = useHostProject(ansible, 'test/fixtures/services/roles');

    it('run in order on each host, with the handlers of its own roles alone', async () => {
      const { output, steps } = await deploy(0, [], { ANSIBLE_GATHERING: 'implicit' });
      // `a` has both roles, so both listen to its topic.
      expect(listEvents(output, 'a')).to.deep.equal([
        ...first,
        ...second.toSpliced(1, 0, 'listener of one'),
      ]);
      expect(listEvents(output, 'b')).to.deep.equal(second);
      expect(listEvents(output, 'c')).to.deep.equal(first);
      expect(listEvents(output, 'd')).to.deep.equal([]);
      expect(steps).to.deep.equal(['skipped: role two (the service is absent)']);
    });

    it('do not run the handlers of a later role that another host has already loaded', async () => {
      // With one fork, `b` always starts its service before `a` does.
      const a = '  - {name: a, tags: [first, plain, second]}\n';
      const b = '  - {name: b, tags: [second]}\n';
      change('inventory.yaml', a + b, b + a);
      const { output } = await deploy(0, ['-l', 'b,a', '--forks=1']).finally(() => {
        change('inventory.yaml', b + a, a + b);
      });
      expect(listEvents(output, 'a').slice(0, first.length)).to.deep.equal(first);
    });

    it('run the handler of a role that only the run names, whoever loaded it last', async () => {
      const args = ['-l', 'e,f'];
      change('inventory.yaml', '\nhosts:\n', `\nhosts:\n${computedHosts}`);
      const { output } = await deploy(0, args, { ANSIBLE_ROLES_PATH: 'roles' }).finally(() => {
        change('inventory.yaml', computedHosts, '');
      });
      expect(listEvents(output, 'e')).to.deep.equal(['pages', 'reload of httpd']);
      expect(listEvents(output, 'f')).to.deep.equal([]);
    });

    it('are applied in batches, which a failed host ends but an unreachable one does not', async () => {
      change(
        'inventory.yaml',
        '  - {name: a,',
        '  - {name: gone, tags: [first], transport: {type: ssh, user: nobody}}\n  - {name: a,',
      );
      const past = await deploy(4, ['-l', 'printer,gone,b', '-e', 'services_serial=1']);
      expect(listEvents(past.output, 'b')).to.deep.equal(second);
      const ended = await deploy(2, ['-l', 'printer,a,b,c', '-e', 'services_serial=2 broken=a']);
      expect(listEvents(ended.output, 'a')).to.deep.equal(first.slice(0, 1));
      expect(listEvents(ended.output, 'c')).to.deep.equal([]);
    });

    for (const [title, old, text, message] of [
      ['a role is missing', '[two]', '[three]', 'second: the role `three` is neither in'],
      ['a task file is missing', 'tasks/post', 'tasks/none', 'tasks/none.yml does not exist'],
    ] as const)
      it(`do not run on any host if ${title}`, async () => {
        change('inventory.yaml', old, text);
        const { output } = await deploy(2).finally(() => {
          change('inventory.yaml', text, old);
        });
        expect(output).to.include(message).and.to.not.include('"event ');
      });

    it('do not run with a strategy that mixes their handlers', async () => {
      const { output } = await deploy(2, ['-l', 'b,c'], { ANSIBLE_STRATEGY: 'free' });
      expect(output).to.include('the strategy `free` mixes them').and.to.not.include('"event ');
    });
  });
}

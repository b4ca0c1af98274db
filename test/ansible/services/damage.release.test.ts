/** The cases for which `damage.host.test.ts` has no time. The tests of a core build on each other. */
import { expect } from 'chai';
import { offerPackage } from '../../../scripts/tools/debian-repository.mjs';
import { ansibleVersions } from '../../support/ansible.js';
import { useDamageProject } from '../../support/services/damage-project.js';
import { only, useHostProject } from '../../support/services/host-project.js';

for (const ansible of await ansibleVersions()) {
  describe(`more damage that services could do, with ${ansible.label}`, function () {
    const { apply, deploy, change, shell } = useDamageProject(ansible);
    const take = (log: string) => shell(`cat /var/log/${log}; : > /var/log/${log}`);

    it('is refused if a package would displace the ssh server, also with --check', async () => {
      const reason = 'that would remove openssh-server, through which this play is connected';
      expect((await apply(2, 'rival')).output).to.include(reason);
      expect((await apply(2, 'rival', '--check')).output).to.include(reason);
    });

    it('is refused if an rpm would replace that of a present service, and else listed', async () => {
      await shell('rpm --install /srv/rpm/noarch/old-agent*');
      expect((await apply(2, 'old-agent,new-agent')).output).to.include(
        'that would remove old-agent, which the service old-agent declares',
      );
      change('      old-agent: {}\n', '');
      change('any-agent: {state: absent}', 'any-agent: {}');
      expect((await apply(2, 'new-agent')).output).to.include(
        'that would remove old-agent, which provides any-old-agent to the service any-agent',
      );
      change('any-agent: {}', 'any-agent: {state: absent}');
      const plan = (await apply(0, 'new-agent', '--check')).steps;
      expect(plan).to.deep.equal([
        'install new-agent',
        'uninstall old-agent, to install new-agent',
      ]);
      expect((await apply(0, 'new-agent')).steps).to.deep.equal(plan);
    });

    it('names the package of a file under any path, unless the package goes too', async () => {
      await shell('touch "/etc/default/ss?"');
      const socket = 'keep /usr/lib/systemd/system/ssh.socket, which belongs to openssh-server';
      expect((await apply(0, 'tuning')).steps).to.have.members([
        'keep /etc/new-agent.conf, which belongs to new-agent',
        socket,
        'keep /etc/default/ss?, which is not known to come from the service',
      ]);
      change('new-agent: {}', 'new-agent: {state: absent}');
      expect((await apply(0, 'new-agent,tuning', '--check')).steps).to.have.members([
        'uninstall new-agent',
        socket,
        'keep /etc/default/ss?, which is not known to come from the service',
        'keep /etc/new-agent.conf, which is not known to come from the service',
      ]);
    });

    it('is foreseen for a unit that an earlier service starts, and waits only in the real run', async () => {
      const settle = ['-e', 'services_settle=7'];
      const plan = (await apply(0, 'front,site', '--check', ...settle)).steps;
      expect(plan).to.include('front.service: reload, because config.main changed');
      expect(await take('waits')).to.equal('');
      const { steps } = await apply(0, 'front,site', ...settle);
      expect(steps.filter((step) => !step.startsWith('wait'))).to.deep.equal(plan);
      expect(await take('waits')).to.equal('7\n');
    });

    for (const [title, old, text] of [
      ['an absent service', 'site: {}', 'site: {state: absent}'],
      ['an absent config', '/etc/site, template: {inline: ""}', '/etc/site, state: absent'],
    ] as const)
      it(`is undone if a shared unit cannot reload without the file of ${title}`, async () => {
        change(old, text);
        expect((await apply(2, 'site')).output).to.match(
          /cannot reload front.service.*files are back, and running with them again: front.service/,
        );
        await shell('test -e /etc/site; systemctl is-active front');
        change(text, old);
        expect((await apply(0, 'site')).steps).to.deep.equal([]);
      });

    it('does not wait in a single batch', async () => {
      await apply(0, 'worker');
      await shell('systemctl stop worker');
      await deploy(0, [...only('worker'), '-e', 'services_serial=2', '--forks=1']);
      expect(await take('waits')).to.equal('');
    });

    it('restarts a daemon that did not settle, even if nothing had changed', async () => {
      await shell('systemctl stop worker helper; touch /run/fragile');
      await apply(2, 'worker', '-e', 'services_settle=3');
      await shell('rm /run/fragile');
      expect((await apply(0, 'worker', '-e', 'services_settle=3')).steps).to.deep.equal([
        'worker.service: restart, because it did not settle in an earlier run',
        'wait 3 s for worker.service',
      ]);
      expect(await take('waits')).to.equal('3\n3\n');
    });

    it('repeats a one-shot unit only after a change, a failure or a removal', async () => {
      const migrate = async (code: number, schema: string) => {
        await apply(code, 'schema', '-e', `schema=${schema} services_settle=3`);
        return take('migrations');
      };
      expect([await migrate(0, 'one'), await migrate(0, 'one')]).to.deep.equal(['one\n', '']);
      await shell('touch /run/locked');
      expect(await migrate(2, 'two')).to.equal('');
      // As after a reboot, systemd no longer knows of the failure.
      await shell('rm /run/locked; systemctl reset-failed');
      expect([await migrate(0, 'two'), await migrate(0, 'two')]).to.deep.equal(['two\n', '']);
      change('schema: {}', 'schema: {state: absent}');
      await apply(0, 'schema');
      expect(await shell('cat /var/log/waits; ls /var/lib/inventory-script/succeeded')).to.equal(
        '',
      );
    });
  });

  describe(`--check for examples/stack on a fresh host, with ${ansible.label}`, function () {
    const { host, deploy } = useHostProject(ansible, 'examples/stack');

    it('differs from the real run only in what it says it cannot know', async () => {
      await offerPackage(host(), 'nginx');
      const check = await deploy(0, ['--check']);
      const plan = check.steps.map((step) => step.replace(/ \(not available yet.*/, ''));
      const { steps } = await deploy(0);
      const unknowns = check.output.match(/not known with --check: .*/g)?.join('\n') ?? '';
      const differences = [
        ...plan.filter((step) => !steps.includes(step)),
        ...steps.filter((step) => !plan.includes(step)),
      ];
      for (const step of differences)
        expect(unknowns, step).to.include(/^[\w.-]+(?=:)|\/\S+/.exec(step)?.[0] ?? step);
      expect(plan).to.include('nginx.service: reload, because config.site changed');
    });
  });
}

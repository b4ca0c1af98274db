/** Changes that would damage a host. The tests of a core build on each other; `damage.release.test.ts` has more. */
import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exampleVersions, projectRoot } from '../../support/ansible.js';
import { useDamageProject } from '../../support/services/damage-project.js';
import { only } from '../../support/services/host-project.js';
import { unpackReleasedCollection, write } from '../../support/services/services.js';

for (const ansible of await exampleVersions()) {
  describe(`a host that services could damage, with ${ansible.label}`, function () {
    const { cwd, apply, deploy, change, shell } = useDamageProject(ansible);

    it('keeps the files that dpkg and ucf assign to a package that stays', async () => {
      await shell('touch /etc/ssh/banner');
      const { steps, output } = await apply(0, 'sshd');
      expect(steps).to.have.members([
        'keep /etc/ssh/sshd_config, which belongs to openssh-server',
        'keep /etc/default/ssh, which belongs to openssh-server',
        'keep /etc/ssh/banner, which is not known to come from the service',
      ]);
      expect(output, output).to.include('[WARNING]: sshd, config.main: /etc/ssh/sshd_config stays');
      await shell('test -s /etc/ssh/sshd_config; test -s /etc/default/ssh');
    });

    it('gets its own files back from a service, which deletes only what it created', async () => {
      const files = '/etc/pam.d/common-auth /etc/default/useradd';
      const snapshot = () => shell(`stat -c '%U %G %a %y' ${files}; cat ${files}`);
      await shell('chown nobody:sudo /etc/default/useradd');
      const before = await snapshot();
      await apply(0, 'policy');
      expect(await shell("stat -c '%U %a' /var/lib/inventory-script/files/*.original")).to.equal(
        'root 600\nroot 600\n',
      );
      change('policy: {}', 'policy: {state: absent}');
      expect((await apply(0, 'policy')).steps).to.have.members([
        'restore the original /etc/pam.d/common-auth',
        'restore the original /etc/default/useradd',
        'remove /etc/policy.conf',
      ]);
      expect(await snapshot()).to.equal(before);
    });

    it('keeps the files of the release 42e0bf04, even those with the content of the service', async () => {
      await deploy(0, ['-l', 'first', ...only('legacy'), '-e', 'word=old'], {
        ANSIBLE_COLLECTIONS_PATH: unpackReleasedCollection('42e0bf04'),
      });
      change('legacy: {}', 'legacy: {state: absent}');
      const { steps, output } = await apply(0, 'legacy');
      expect(steps).to.have.members([
        'legacy.service: stop',
        'keep /etc/legacy.env, which is not known to come from the service',
        'keep /etc/systemd/system/legacy.service, which is not known to come from the service',
        'keep /etc/systemd/system/legacy.service.d/limits.conf, which is not known to come from the service',
        'keep /etc/legacy.conf, which is not known to come from the service',
      ]);
      expect(output.replace(/\s+/g, ' '))
        .to.include('write `state: absent` on the config')
        .and.to.include('replace `unit_file` with a config that has this path and `state: absent`');
      expect(await shell('cat /etc/legacy.*')).to.equal('first\nold\n');
    });

    it('gets a deleted file back if its shared unit fails without it', async () => {
      const before = await shell('cat /etc/ssh/sshd_config');
      change('sshd_config, template: {inline: ""}', 'sshd_config, state: absent');
      const { output } = await apply(2, 'sshd');
      expect(output, output)
        .to.include('cannot restart ssh.service')
        .and.to.include('The previous files are back, and running with them again: ssh.service');
      expect(await shell('cat /etc/ssh/sshd_config')).to.equal(before);
      await shell('systemctl is-active ssh; test ! -e /var/lib/inventory-script/previous');
    });

    it('gets that unit back while it waits for a restart, with no starts left', async () => {
      const dropIn = '/run/systemd/system/ssh.service.d';
      const limits = String.raw`[Unit]\nStartLimitBurst=1\nStartLimitIntervalSec=1h\n[Service]\nRestartSec=1h\n`;
      const reload = 'systemctl daemon-reload; systemctl reset-failed ssh';
      await shell(`mkdir -p ${dropIn}; printf '${limits}' > ${dropIn}/limits.conf; ${reload}`);
      const { output } = await apply(2, 'sshd');
      await shell(`rm -r ${dropIn}; ${reload}`);
      expect(output, output).to.include(
        'The previous files are back, and running with them again: ssh.service',
      );
      await shell('systemctl is-active ssh');
    });

    it('may restart that unit after an automatic restart has used its last start', async () => {
      const dropIn = '/run/systemd/system/ssh.service.d';
      const limits = String.raw`[Unit]\nStartLimitBurst=1\nStartLimitIntervalSec=1h\n[Service]\nRestartSec=0\n`;
      const reload = 'systemctl daemon-reload; systemctl reset-failed ssh';
      await shell(`mkdir -p ${dropIn}; printf '${limits}' > ${dropIn}/limits.conf; ${reload}`);
      const isBack = 'test $(systemctl show -P NRestarts ssh) = 1 && systemctl is-active ssh';
      await shell(
        `systemctl kill --kill-whom=main -s KILL ssh; until ${isBack}; do sleep 0.1; done`,
      );
      const { output } = await apply(2, 'sshd');
      await shell(`rm -r ${dropIn}; ${reload}`);
      expect(output, output)
        .to.include('because the control process exited')
        .and.to.include('The previous files are back, and running with them again: ssh.service');
    });

    it('keeps the package of a present service that a new one would displace', async () => {
      const { output } = await apply(2, 'old-clock,new-clock');
      expect(output, output).to.include(
        'cannot install new-clock: that would remove old-clock, which the service old-clock declares',
      );
      change('      old-clock: {}\n', '');
      expect((await apply(0, 'new-clock')).steps).to.deep.equal([
        'install new-clock',
        'uninstall old-clock, to install new-clock',
      ]);
    });

    it('keeps the package that provides a name which a present service declares', async () => {
      change('any-clock: {state: absent}', 'any-clock: {}');
      change('      new-clock: {}\n', '      old-clock: {}\n');
      const reason = 'remove new-clock, which provides any-new-clock to the service any-clock';
      expect((await apply(2, 'old-clock')).output).to.include(reason);
      change('      old-clock: {}\n', '      new-clock: {state: absent}\n');
      expect((await apply(2, 'new-clock')).output).to.include(reason);
    });

    it('keeps undeclared packages that depend on those of an absent service', async () => {
      await shell(
        'apt-get update; apt-get install -y skin; rpm -i /srv/rpm/*/core-* /srv/rpm/*/extra-*',
      );
      expect((await apply(2, 'kit')).output).to.include('remove addon, skin, which no service');
      expect((await apply(2, 'core')).output).to.include('remove extra, which no service');
      await shell('dpkg -s kit addon skin; rpm -q core extra');
      const more = 'addon: {type: deb, package: addon}, skin: {type: deb, package: skin}';
      change('package: kit}', `package: kit}, ${more}`);
      expect((await apply(0, 'kit')).steps).to.have.members(
        ['kit', 'addon', 'skin'].map((name) => `uninstall ${name}`),
      );
    });

    it('gets a secret only in a private file, and keeps the original after `state: absent`', async () => {
      const encrypted = join(projectRoot, 'test/fixtures/services/encrypted.yaml');
      write(join(cwd, 'host_vars/first.yml'), readFileSync(encrypted, 'utf8'));
      write(join(cwd, 'password'), 'open-sesame');
      const shop = (code: number) =>
        apply(code, 'shop', '--vault-password-file=password', '--diff');
      try {
        await shell('echo mine > /etc/shop.env');
        expect((await shop(2)).output).to.include('/etc/shop.env is made from a secret');
        await shell('test ! -e /etc/systemd/system/shop.service; grep mine /etc/shop.env');
        await shell('chown nobody /etc/shop.env; chmod 600 /etc/shop.env');
        expect((await shop(0)).output).to.not.include('s3cret');
        expect(
          await shell('systemctl is-active shop; stat -c %a /etc/shop.env; cat /etc/shop.env'),
        ).to.equal('active\n600\nKEY=s3cret-file\n');
      } finally {
        write(join(cwd, 'host_vars/first.yml'), '');
      }
      change('template: {inline: "KEY={{ key }}\\n"}', 'state: absent');
      expect((await shop(0)).steps.join()).to.include('save the original of /etc/shop.env as');
      const copy = '/var/lib/inventory-script/removed/*/shop.env';
      expect(await shell(`test ! -e /etc/shop.env; stat -c '%U %a' ${copy}; cat ${copy}`)).to.equal(
        'root 600\nmine\n',
      );
    });

    it('ends a rollout if a daemon dies soon after its start, and restarts it in the next', async () => {
      const rollout = [...only('worker'), '-e', 'services_serial=1'];
      await shell('touch /run/fragile');
      const { output } = await deploy(2, rollout);
      expect(output, output)
        .to.include('worker.service failed after its start, within the 10 s of `services_settle`')
        .and.to.not.include('changed: [second]');
      await shell('rm /run/fragile');
      expect((await deploy(0, rollout)).steps).to.deep.equal([
        'worker.service: restart, because process.main.unit_file changed',
        'wait 10 s for worker.service',
      ]);
      expect(await shell('cat /var/log/waits; ls /var/lib/inventory-script/pending')).to.equal(
        '10\n10\n',
      );
    });
  });
}

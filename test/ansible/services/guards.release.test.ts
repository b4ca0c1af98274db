/** What keeps a bad change from going far, on a throw-away host. The tests of a core build on each other. */
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { only, useHostProject } from '../../support/services/host-project.js';

for (const ansible of await ansibleVersions()) {
  describe(`the guards of services, with ${ansible.label}`, function () {
    const project = useHostProject(ansible, 'test/fixtures/services/guards');
    const { run, deploy, shell } = project;
    const change = (old: string, text: string) => {
      project.change('inventory.yaml', old, text);
    };

    it('put back a link, and remove new files and folders, if a check fails', async () => {
      await shell('ln -s hostname /etc/checked-link');
      const { output } = await deploy(2, [...only('checked'), '-e', 'word=bad']);
      expect(output).to.include('/etc/checked/main:bad');
      expect(await shell('find /etc/checked* -printf "%p %l"')).to.equal(
        '/etc/checked-link hostname',
      );
      expect((await deploy(0, only('checked'))).steps[0]).to.include(
        '(replaces a link to hostname)',
      );
    });

    it('put back the files of an interrupted run, even if the next is for another service', async () => {
      await shell('touch /run/hold; chown nobody /etc/checked/main; chmod 640 /etc/checked/main');
      const interrupted = run([...only('checked'), '-e', 'word=bad']);
      await shell('until test -e /run/held; do sleep 0.1; done');
      // The check ends with the connection, so the run can neither accept nor undo its files.
      await shell(
        `for p in $(grep -l '^sshd: root' /proc/[0-9]*/cmdline | cut -d / -f 3); do kill -9 $p; done`,
      ).catch(() => '');
      expect((await interrupted).code).to.equal(4);
      expect(await shell('rm /run/hold; cat /etc/checked/main')).to.equal('bad');
      expect((await deploy(0, only('other'))).output).to.include('restore the files of checked');
      expect(await shell('cat /etc/checked/main; stat -c " %U %a" /etc/checked/main')).to.equal(
        'good nobody 640\n',
      );
    });

    it('show the journal of a unit that fails, unless a file is sensitive', async () => {
      expect((await deploy(2, only('crash'))).output).to.match(/sh\[\d+\]: last words/);
      change('sensitive: false', 'sensitive: true');
      expect((await deploy(2, only('crash'))).output)
        .to.include('it is not shown here')
        .and.to.not.include('last words');
    });

    it('name a full disk, and leave no copy of the file on the host', async () => {
      await shell(
        'mount -t tmpfs -o size=4k tmpfs /etc/checked; head -c 4096 /dev/zero > /etc/checked/fill',
      );
      expect((await deploy(2, [...only('checked'), '-e', 'word=walnut'])).output).to.include(
        'No space left',
      );
      expect(await shell('grep -rl walnut /root/.ansible /tmp /etc/checked* || true')).to.equal('');
    });

    it('fail if a unit cannot be enabled', async () => {
      expect((await deploy(2, only('static'))).output).to.include(
        'cannot enable static.service: systemd reports it as `static`',
      );
    });

    it('restart a socket whose service runs, and a unit that loses a drop-in', async () => {
      await deploy(0, only('echo'));
      change('port: 7001', 'port: 7002');
      change('limits.conf: {', 'limits.conf: {state: absent, ');
      expect((await deploy(0, only('echo'))).steps).to.include.members([
        'remove /etc/systemd/system/echo.service.d/limits.conf',
        'echo.service: stop, to restart echo.socket',
        'echo.socket: restart, because process.socket.unit_file changed',
        'echo.service: restart, because process.server.limits.conf changed',
      ]);
      expect(
        await shell(
          'systemctl show echo.socket echo.service -p Listen,SubState,DropInPaths --value | xargs',
        ),
      ).to.equal('127.0.0.1:7002 (Stream) running running\n');
    });

    it('never stop the ssh server of the play, but reload it if it is shared', async () => {
      await deploy(0, only('snippet'));
      change('snippet: {}', 'snippet: {state: absent}');
      expect((await deploy(2, only('snippet'))).output).to.include('refusing to stop ssh.service');
      change('unit: ssh.service,', 'unit: ssh.service, shared: true,');
      expect((await deploy(0, only('snippet'))).steps).to.deep.equal([
        'remove /etc/ssh/sshd_config.d/banner.conf',
        'ssh.service: reload, because config.main changed',
      ]);
      change(
        'order: 20\n',
        'order: 20\n    binaries: {server: {type: deb, package: openssh-server}}\n',
      );
      expect((await deploy(2, ['--check', ...only('snippet')])).output).to.include(
        'openssh-server, through which this play is connected',
      );
    });
  });
}

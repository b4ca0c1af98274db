/** Which files a removal takes for the service's own, also after a deployment by the release bc254e18. */
import { expect } from 'chai';
import { exampleVersions } from '../../support/ansible.js';
import { only, useHostProject } from '../../support/services/host-project.js';
import { unpackReleasedCollection } from '../../support/services/services.js';

const data = '/var/lib/inventory-script';

/** Older cores wrap a warning, also after a hyphen. */
const unwrap = (output: string): string => output.replaceAll('-\n', '-').replace(/\s+/g, ' ');

for (const ansible of await exampleVersions()) {
  describe(`the removal of a service from a host, with ${ansible.label}`, function () {
    const { deploy, change, shell } = useHostProject(ansible, 'test/fixtures/services/ownership');
    const setState = (service: string, old: string, state: string): void => {
      change('inventory.yaml', `${service}: {state: ${old}}`, `${service}: {state: ${state}}`);
    };
    const snapshot = (paths: string) =>
      shell(`find ${paths} -printf '%p %u %g %m %T@\\n' -type f -exec cat {} ';'`);

    it('leaves or restores the files that its templates began as copies of, until told to delete them', async () => {
      const files = '/etc/fstab /etc/exports';
      await shell(`echo '# one' | tee ${files}; chown nobody:sudo ${files}; chmod 640 ${files}`);
      const before = await snapshot(files);
      await deploy(0, only('disks'));
      await deploy(0, [...only('disks'), '-e', 'word=two']);
      setState('disks', 'present', 'absent');
      const { steps, output } = await deploy(0, only('disks'));
      expect(steps).to.have.members([
        'keep the original /etc/fstab',
        'restore the original /etc/exports',
        'remove /etc/disks.conf',
      ]);
      expect(await snapshot(files)).to.equal(before);
      for (const path of files.split(' '))
        expect(unwrap(output)).to.include(
          `${path} is left as it was before the first recorded deployment; it already had the service's content then, so an earlier release may have written it; to delete it, write \`state: absent\` on the config`,
        );
      change('inventory.yaml', '/etc/exports,', '/etc/exports, state: absent,');
      expect((await deploy(0, only('disks'))).steps).to.deep.equal(['remove /etc/exports']);
    });

    describe('after a deployment by bc254e18, and a later one', () => {
      const deployReleased = (...args: string[]) =>
        deploy(0, [...only('banner'), ...args], {
          ANSIBLE_COLLECTIONS_PATH: unpackReleasedCollection('bc254e18'),
        });
      let plan: Awaited<ReturnType<typeof deploy>>;

      before(async () => {
        await shell('echo Welcome > /etc/motd; chown nobody:sudo /etc/motd; chmod 664 /etc/motd');
        await shell('echo Debian > /etc/issue');
        await deployReleased();
        await deploy(0, [...only('banner'), '-e', 'word=two']);
        setState('banner', 'present', 'absent');
      });

      it('warns with --check, and writes nothing', async () => {
        const paths = `${data} /etc/motd /etc/issue /etc/banner.conf`;
        const before = await snapshot(paths);
        plan = await deploy(0, [...only('banner'), '--check']);
        expect(unwrap(plan.output)).to.match(
          /motd would be deleted, [^[]* owner nobody, group sudo and mode 0664/,
        );
        expect(await snapshot(paths)).to.equal(before);
      });

      it('deletes nothing if it cannot save a copy', async () => {
        await shell(`touch ${data}/removed`);
        const { output } = await deploy(2, only('banner'));
        await shell(`rm ${data}/removed`);
        expect(output).to.include('cannot save a copy of /etc/');
        expect(await shell('cat /etc/motd /etc/banner.conf')).to.equal('Welcome\ntwo\n');
      });

      it('deletes the files without an original, and names their private copies', async () => {
        const { steps, output } = await deploy(0, only('banner'));
        expect(steps).to.deep.equal(plan.steps);
        const copy = (await shell(`ls ${data}/removed/*/motd`)).trim();
        expect(unwrap(output)).to.include(
          `a copy is saved as ${copy}; if the host needs the file, put it back with owner nobody, group sudo and mode 0664`,
        );
        expect(await shell(`stat -c '%U %a' ${data}/removed ${copy}`)).to.equal(
          'root 700\nroot 600\n',
        );
        await shell('test ! -e /etc/motd; test ! -e /etc/banner.conf');
        expect(await shell(`cat ${copy} /etc/issue`)).to.equal('Welcome\nDebian\n');
      });

      it('keeps the copies when the same paths are removed again', async () => {
        setState('banner', 'absent', 'present');
        await deployReleased('-e', 'word=three');
        setState('banner', 'present', 'absent');
        await deploy(0, only('banner'));
        expect(await shell(`cd ${data}/removed; cat */motd */banner.conf`)).to.equal(
          'Welcome\ntwo\nthree\n',
        );
      });
    });
  });
}

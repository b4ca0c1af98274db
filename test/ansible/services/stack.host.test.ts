/** `examples/stack` with the real nginx. The tests of a core build on each other. */
import { expect } from 'chai';
import { join } from 'node:path';
import { offerPackage } from '../../../scripts/tools/debian-repository.mjs';
import { exampleVersions } from '../../support/ansible.js';
import { only, useHostProject } from '../../support/services/host-project.js';
import { write } from '../../support/services/services.js';

for (const ansible of await exampleVersions()) {
  describe(`examples/stack on a throw-away host, with ${ansible.label}`, function () {
    const { cwd, host, deploy, change, shell } = useHostProject(ansible, 'examples/stack');
    const get = (site: string) =>
      shell(`python3 -c "from urllib.request import *
print(urlopen(Request('http://127.0.0.1', headers={'Host': '${site}.example.org'})).read().decode(), end='')"`);
    const docs = '<h1>Documentation</h1>\n';

    before(() => offerPackage(host(), 'nginx'));

    it('is deployed from nothing, and a second run changes nothing', async () => {
      const { output } = await deploy(0);
      expect(output).to.include(
        'after the tasks: app, config.program: the group `app` does not exist',
      );
      expect([await get('docs'), await get('app')]).to.deep.equal([docs, 'Hello from app\n']);
      expect(
        await shell(
          'systemctl is-enabled backup.timer; systemctl is-active backup.timer; ls /var/backups/app* || true',
        ),
      ).to.equal('enabled\nactive\n');
      expect((await deploy(0)).output).to.include('changed=0');
    });

    it('keeps a site answering if its new version is broken, even after a restart', async () => {
      change('services/templates/docs.conf.j2', '/var/www/docs;', '/var/www/new');
      change('services/files/index.html', 'Documentation', 'New');
      const { output } = await deploy(2, only('docs-site'));
      expect(output).to.match(
        /`nginx -t` failed with exit code 1\\n.*docs.conf.*previous files are back/,
      );
      expect(await get('docs')).to.equal(docs);
      await shell('systemctl restart nginx');
      expect(await get('docs')).to.equal(docs);
    });

    it('does not write a program that fails its own check', async () => {
      write(join(cwd, 'services/files/app.py'), 'broken(\n');
      expect((await deploy(2, only('app'))).output).to.include('SyntaxError');
      expect(await shell('cat /opt/app/app.py')).to.include('serve_forever');
    });

    it('removes a site, and reloads the nginx that it shares', async () => {
      change('inventory.yaml', 'docs-site: {}', 'docs-site: {state: absent}');
      expect((await deploy(0, only('docs-site'))).steps).to.deep.equal([
        'remove /etc/nginx/conf.d/docs.conf',
        'remove /var/www/docs/index.html',
        'validate with `nginx -t`',
        'nginx.service: reload, because config.site changed',
      ]);
      expect(await get('app')).to.equal('Hello from app\n');
    });

    it('refuses to uninstall what nginx needs, until an absent service declares nginx', async () => {
      change('inventory.yaml', '{nginx: {},', '{nginx: {}, old: {state: absent},');
      change(
        'inventory.yaml',
        '\nservices:\n',
        '\nservices:\n  old: {order: 1, binaries: {ip: {type: deb, package: iproute2}}}\n',
      );
      expect((await deploy(2, only('old'))).output).to.include(
        'that would remove nginx, which the service nginx declares',
      );
      change('inventory.yaml', '{nginx: {},', '{');
      expect((await deploy(2, only('old'))).output).to.match(
        /that would remove nginx\b[^:]*, which no service of this host declares/,
      );
      change('inventory.yaml', '{ old:', '{nginx: {state: absent}, old:');
      change(
        'services/nginx.yaml',
        'binaries:',
        'binaries:\n  common: {type: deb, package: nginx-common}',
      );
      expect((await deploy(0, ['--check', ...only('old')])).steps).to.include.members([
        'uninstall iproute2',
        'uninstall nginx, which needs iproute2',
      ]);
      expect(await get('app')).to.equal('Hello from app\n');
    });
  });
}

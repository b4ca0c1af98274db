/** What the role foresees, refuses and hides, below `services_root` with a stand-in for systemctl. The tests build on each other. */
import { expect } from 'chai';
import { chmodSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { exampleVersions, projectRoot, toolPath } from '../../support/ansible.js';
import { only } from '../../support/services/host-project.js';
import {
  edit,
  installCollection,
  listSteps,
  write,
  writeProject,
} from '../../support/services/services.js';

const inventory = `#!/usr/bin/env inventory-script
plugin: inventory-script
tags: {all-in-one: {services: {front: {}, shop: {}, jobs: {}, files: {}, packaged: {}}}}
services:
  front:
    order: 10
    processes:
      main: {type: systemd, unit: front.service, unit_file: {template: {inline: "[Service]\\nExecReload=true\\n"}}}
  shop:
    order: 20
    configs: {site: {path: /shop, template: {inline: ""}}}
    processes: {front: {type: systemd, unit: front.service, shared: true, reload_on: [config.site]}}
  jobs:
    order: 30
    configs: {sql: {path: /sql, template: {inline: "select 1"}}}
    processes:
      migrate:
        {type: systemd, unit: migrate.service, restart_on: [config.sql], unit_file: {template: {inline: "[Service]\\nType=oneshot\\n"}}}
      purge: {type: systemd, unit: purge.service, unit_file: {template: {inline: "[Service]\\nType=oneshot\\n"}}}
      timer: {type: systemd, unit: nightly.timer, unit_file: {template: {inline: "[Timer]\\nUnit=purge.service\\n"}}}
  files:
    order: 40
    configs:
      public: {path: /public, template: {inline: "new public\\n"}}
      private: {path: /private, template: {inline: "unchanged s3cret\\nnew private\\n"}}
      inner: {path: /closed/inner, template: {inline: "new inner\\n"}}
  packaged:
    order: 50
    binaries: {main: {type: deb, package: inventory-script-no-such-package}}
    configs: {default: {path: /default-site, state: absent}}
    processes: {main: {type: systemd, unit: packaged.service}}
hosts: [{name: a, tags: [all-in-one], transport: {type: local}}]
`;

for (const ansible of await exampleVersions()) {
  describe(`the foresight of the role services, with ${ansible.label}`, function () {
    const cwd = writeProject(inventory);
    const root = join(cwd, 'root');
    const deploy = async (code: number, services: string, ...args: string[]) => {
      const settings = `services_root=${root} services_service_manager=systemd`;
      const result = await ansible.run(
        'ansible-playbook',
        [
          '-i',
          'inventory.yaml',
          'inventory_script.core.deploy',
          '-e',
          settings,
          ...only(services),
          ...args,
        ],
        {
          cwd,
          env: {
            ANSIBLE_COLLECTIONS_PATH: installCollection(),
            ANSIBLE_GATHERING: 'explicit',
            ANSIBLE_PIPELINING: 'true',
            PATH: [join(cwd, 'bin'), toolPath()].join(delimiter),
            ROOT: root,
          },
        },
      );
      const output = result.stdout + result.stderr;
      expect(result.code, output).to.equal(code);
      return { output, steps: listSteps(result) };
    };

    before(() => {
      const systemctl = readFileSync(join(projectRoot, 'test/fixtures/services/systemctl'), 'utf8');
      write(join(cwd, 'bin/systemctl'), systemctl, 0o755);
      write(join(cwd, 'bin/apt-get'), '#!/bin/sh\necho E: no such package; exit 100\n', 0o755);
    });

    it('lists with --check the steps that a fresh host then gets', async () => {
      const { steps, output } = await deploy(0, 'front,shop,jobs', '--check');
      expect(steps)
        .to.include.members([
          'front.service: reload, because config.site changed',
          'migrate.service: start',
        ])
        .and.to.not.include('purge.service: start');
      expect(output).to.not.include('not known with --check');
      expect((await deploy(0, 'front,shop,jobs')).steps).to.deep.equal(steps);
    });

    it('says what --check cannot know about a missing package', async () => {
      const { output } = await deploy(
        0,
        'packaged',
        '--check',
        '-e',
        'services_package_manager=apt',
      );
      expect(output)
        .to.include(
          'not known with --check: packaged, config.default: packages may create /default-site',
        )
        .and.to.match(/not known with --check: packaged, process.main: .* packaged.service/)
        .and.to.include('(not available yet: E: no such package)');
    });

    it('starts a one-shot unit again only for a change, or without a record of its success', async () => {
      expect((await deploy(0, 'jobs')).output).to.include('changed=0');
      edit(join(cwd, 'inventory.yaml'), 'select 1', 'select 2');
      expect((await deploy(0, 'jobs', '--check')).steps).to.deep.equal([
        `write ${root}/sql`,
        'migrate.service: start, because config.sql changed',
      ]);
      edit(join(cwd, 'inventory.yaml'), 'select 2', 'select 1');
      rmSync(join(root, 'var/lib/inventory-script/succeeded/migrate.service'));
      expect((await deploy(0, 'jobs', '--check')).steps).to.deep.equal(['migrate.service: start']);
    });

    it('refuses to stop a unit that a present service shares, even one that is not selected', async () => {
      edit(join(cwd, 'inventory.yaml'), 'front: {},', 'front: {state: absent},');
      expect((await deploy(2, 'front')).output).to.include(
        'refusing to stop front.service, which is shared with shop',
      );
      expect(existsSync(join(root, 'etc/systemd/system/front.service.active'))).to.equal(true);
      edit(join(cwd, 'inventory.yaml'), 'shop: {},', 'shop: {state: absent},');
      expect((await deploy(0, 'front,shop', '--check')).steps).to.deep.equal([
        'front.service: stop',
        `remove ${root}/etc/systemd/system/front.service`,
        'reload systemd',
        `remove ${root}/shop`,
      ]);
    });

    it('shows old content only if every user can read it', async () => {
      write(join(root, 'public'), 'old public\n');
      write(join(root, 'private'), 'unchanged s3cret\nold s3cret\n', 0o640);
      write(join(root, 'closed/inner'), 'old s3cret\n');
      chmodSync(join(root, 'public'), 0o644);
      chmodSync(join(root, 'closed'), 0o750);
      const { output, steps } = await deploy(0, 'files', '--diff', '-vvv');
      expect(output.match(/^[-+](old|new) .*/gm)).to.have.members([
        '-old public',
        '+new public',
        '+new private',
        '+new inner',
      ]);
      expect(output).to.not.include('s3cret');
      expect(steps).to.include(`write ${root}/private (old content not shown)`);
      expect(readFileSync(join(root, 'closed/inner'), 'utf8')).to.equal('new inner\n');
    });
  });
}

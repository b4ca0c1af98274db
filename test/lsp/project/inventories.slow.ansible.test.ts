/** Which inventories count in the editor, and how a hover names them. */
import { execFileSync } from 'node:child_process';
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { startAnsible } from '../../support/ansible-server.js';
import { ansibleVersions } from '../../support/ansible.js';
import {
  createDisk,
  useProjectEditors,
  type ProjectEditor,
} from '../../support/editor/project-editor.js';
import type { Files } from '../../support/editor/protocol-editor.js';

const ansible = (await ansibleVersions()).at(-1);
if (ansible === undefined) throw new Error('no Ansible');
const server = await startAnsible(ansible);

const template = 'roles/agent/templates/agent.conf.j2';
const project = {
  'site.yml': '- hosts: all\n  roles: [agent]\n',
  'roles/agent/defaults/main.yml': 'slots: 110\n',
  'roles/agent/tasks/main.yml': '- template: {src: agent.conf.j2, dest: agent.conf}\n',
  [template]: 'slots {{ slots }}\n',
};
const ini = '[nodes]\nnode1 slots=250\n';
const typed = 'hosts: [{name: node1, vars: {slots: 250}}]\n';

describe('the inventories of the editor', function () {
  const start = useProjectEditors();
  after(() => {
    server.stop();
  });
  const hover = (editor: ProjectEditor) => editor.hover(template, '{{ s|>lots');
  const environmentsIn = (editor: ProjectEditor) =>
    editor.request<string[]>('inventoryScript/environments');

  function startInRepository(files: Files, settings?: object): Promise<ProjectEditor> {
    const disk = createDisk({ ...project, ...files }, ansible);
    const { cwd } = disk.system;
    execFileSync('git', ['init', '--quiet'], { cwd });
    const system = overlay(disk.system, { run: (...args) => server.systemIn(cwd).run(...args) });
    return start({ ...disk, system }, settings);
  }

  describe('if Git ignores some', () => {
    const [demo, ours] = ['inventory/demo/hosts.ini', 'inventory/ours/hosts.ini'];
    const vars = 'inventory/ours/group_vars/nodes/agent.yml';
    const files = {
      '.gitignore': 'inventory/*\n!inventory/demo\nprivate.ini\n',
      [demo]: '[nodes]\nnode1\n',
      [ours]: '[nodes]\nnode1\n',
      [vars]: 'slots: 1\nslots: 250\n',
      'inventory/old/hosts.ini': ini,
      'private.ini': ini,
      'inventory/typed/inventory.yaml': `include: [parts/tags.yaml]\n${typed}`,
      'inventory/typed/parts/tags.yaml': 'tags: {web: {order: 1}}\n',
    };

    for (const [opened, environment] of [
      [ours, ours],
      [vars, ours],
      ['private.ini', 'private.ini'],
      ['inventory/typed/inventory.yaml', 'inventory/typed/inventory.yaml'],
      ['inventory/typed/parts/tags.yaml', 'inventory/typed/inventory.yaml'],
    ] as const)
      it(`include ${environment} while ${opened} is open`, async () => {
        const editor = await startInRepository(files, { lint: false });
        expect(await environmentsIn(editor)).to.deep.equal([demo]);
        await editor.type(opened);
        expect(await environmentsIn(editor)).to.deep.equal([environment, demo]);
        expect(await hover(editor)).to.include(`*In \`${environment}\`*\n\n\`250\` on 1 host`);
        await editor.close(opened);
        expect(await environmentsIn(editor)).to.deep.equal([demo]);
      });

    for (const [title, settings, config] of [
      ['the setting `inventory`', { inventory: 'inventory/ours' }, ''],
      ['the setting `environment`', { environment: 'inventory/ours' }, ''],
      ['ansible.cfg', {}, `[defaults]\ninventory = ${ours}\n`],
    ] as const)
      it(`include one that ${title} names`, async () => {
        const editor = await startInRepository({ ...files, 'ansible.cfg': config }, settings);
        expect(await hover(editor)).to.include(`*In \`${ours}\`*\n\n\`250\` on 1 host`);
      });

    it('are named in a hover even if only one counts', async () => {
      const editor = await startInRepository(files, { lint: false });
      expect(await hover(editor)).to.include(`*In \`${demo}\`*\n\n\`110\` on 1 host`);
    });

    it('are linted as soon as they are opened', async () => {
      const editor = await startInRepository({ ...files, 'group_vars/all.yml': 'a: 1\na: 2\n' });
      await editor.type(template);
      await editor.finding('group_vars/all.yml:1 lint/duplicate-key');
      await editor.type(ours);
      await editor.finding(`${vars}:1 lint/duplicate-key`);
    });
  });

  for (const source of ['/absent/hosts', 'absent'])
    it(`leave the roles linted if a nested ansible.cfg names ${source}`, async () => {
      const tasks = 'roles/agent/tasks/main.yml';
      const editor = await startInRepository({
        'lab/ansible.cfg': `[defaults]\ninventory = ${source}\n`,
        [tasks]: '- debug: {msg: "{{ 1 + }}"}\n',
      });
      await editor.type(tasks);
      await editor.finding(`${tasks}:1 lint/broken-jinja`);
    });

  describe('with the setting `inventory`', () => {
    for (const [inventory, name, text] of [
      ['lab/machines.ini', 'lab/machines.ini', ini],
      ['lab/machines', 'lab/machines', ini],
      ['lab/machines.yml', 'lab/machines.yml', 'all: {hosts: {node1: {slots: 250}}}\n'],
      ['lab/m.json', 'lab/m.json', '{"all": {"hosts": {"node1": {"slots": 250}}}}\n'],
      ['lab/typed.txt', 'lab/typed.txt', typed],
      ['lab', 'lab/machines', ini],
      ['tests/lab', 'tests/lab/inventory.yaml', typed],
    ] as const)
      it(`include ${inventory}, with no error in ${name}`, async () => {
        const editor = await startInRepository({ [name]: text }, { inventory, lint: false });
        await editor.type(name);
        expect(await hover(editor)).to.include('`250` on 1 host: `node1`');
        expect(editor.findings()).to.deep.equal([]);
      });

    for (const [inventory, text] of [
      ['lab/cloud.py', '#!/usr/bin/env python3\nprint("{}")\n'],
      ['lab/prod.aws_ec2.yml', 'plugin: amazon.aws.aws_ec2\nregions: [us-east-1]\n'],
    ] as const)
      it(`include ${inventory}, which is neither run nor marked`, async () => {
        const editor = await startInRepository({ [inventory]: text }, { inventory, lint: false });
        await editor.type(inventory);
        expect(await hover(editor)).to.include(`\`${inventory}\` was not read`);
        expect(editor.findings()).to.deep.equal([]);
      });

    it('include a list of hosts', async () => {
      const editor = await startInRepository({}, { inventory: 'node1,node2', lint: false });
      expect(await hover(editor)).to.include('`110` on 2 hosts');
    });
  });
});

/** Lists that only resemble a playbook are not refused, and a playbook with a slip is. */
import { expect } from 'chai';
import { listFindings, systemWith } from '../../../support/lint-findings.js';

const data = [
  '{name: a, hosts: all, sources: [{ansible.eda.webhook: {}}], rules: [{name: shop}]}',
  '{hosts: all, gather_facts: true, sources: [], rules: []}',
  '{name: dmz, hosts: [web1], rules: [ssh, http]}',
  '{name: dmz, hosts: all, rules: [{port: 22}]}',
  '{name: dmz, hosts: all, rules: [shop, http]}',
  '{zone: dmz, hosts: all, rules: [shop]}',
  '{hosts: [web1], role: primary}',
  '{hosts: [web1], task: backup}',
  '{hosts: [web1], masks: [24]}',
  '{hosts: [web1], heap: 2g, roles: [master, data]}',
  '{hosts: [web1], schedule: daily, tasks: [backup]}',
  'name: alice\n  roles: [admin]',
  'name: alice\n  mail: a@example.org\n  roles: [admin]',
];

const slips = [
  '{hosts: all, rules: [shop]}',
  '{hosts: all, rules: [{role: shop}, acme.nginx]}',
  '{hosts: all, become: true, rules: [absent]}',
  '{hosts: all, remote_user: a, rules: [absent]}',
  '{hosts: all, role: shop}',
  '{hosts: all, role: [absent]}',
  '{hosts: all, rolse: [absent]}',
  '{hosts: all, task: [{ping: }]}',
  '{hosts: all, sudo: true, roles: [absent]}',
  '{hosts: all, colour: red, roles: [absent]}',
  'host: all\n  roles: [absent]',
  'name: Web\n  roles: [shop]',
  'name: Web\n  roles: [acme.nginx]',
  'target: all\n  roles: [shop]',
  'name: Web\n  tasks: [{ping: }]',
];

async function listCodes(item: string): Promise<readonly string[]> {
  const system = systemWith({
    'inventory.yaml': 'hosts: [{name: web1}]\n',
    'site.yml': '- {hosts: all, roles: [shop]}\n',
    'roles/shop/tasks/main.yml': '- ping:\n',
    'other.yml': `- ${item}\n`,
  });
  return (await listFindings(system, [])).map(({ code }) => code);
}

describe('a list beside the playbooks', () => {
  for (const item of data)
    it(`is data: ${JSON.stringify(item)}`, async () => {
      expect(await listCodes(item)).to.not.include('lint/refused-file');
    });
  for (const item of slips)
    it(`is a refused playbook: ${JSON.stringify(item)}`, async () => {
      expect(await listCodes(item)).to.include('lint/refused-file');
    });
});

/**
 * What a NetBox with the data of `scripts/tools/netbox/seed.py` must lead to. The release test runs
 * these cases against a real one, and with UPDATE_GOLDEN=1 records its answers for the quick test.
 */
import { expect } from 'chai';
import { netboxTokens } from '../../../scripts/tools/netbox-server.mjs';
import type { Machine } from '../../../src/base/platform/machine.js';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { fixtureFolder } from '../golden.js';
import { createFleet, listedHosts } from './live-fleet.js';

export interface NetboxCase {
  readonly title: string;
  readonly options: string;
  readonly name?: string;
  readonly token?: string;
  /** Runs after the first page. */
  readonly sql?: string;
  readonly hosts?: readonly string[];
  readonly error?: string;
}

/** The answers of each case in order: the path of the request, the status and the body. */
export type Recording = Record<string, [path: string, status: number, body: string][]>;

export const recordingPath = fixtureFolder('netbox', 'answers.json');

/** Stands for a NetBox whose `MAX_PAGE_SIZE` is this small. */
export const pageSize = 3;

const nodes = (...numbers: number[]): string[] => numbers.map((number) => `node000${number}`);
const bySite = `"name ~ '.' ~ site.slug"`;

export const netboxCases: readonly NetboxCase[] = [
  { title: 'a filter', options: 'filter: {site: oslo}', hosts: ['web1', 'db1'] },
  {
    title: 'two devices with one name',
    options: 'filter: {role: web}',
    error: 'source/duplicate-name',
  },
  {
    title: 'names that are made unique',
    options: 'filter: {role: web}',
    name: bySite,
    hosts: ['web1.oslo', 'web1.riga'],
  },
  { title: 'a nameless device', options: 'filter: {site: riga}', error: 'record `4` of `boxes`' },
  {
    title: 'a nameless device that is skipped',
    options: 'filter: {site: riga}, invalid: skip',
    hosts: ['web1'],
  },
  {
    title: 'lists, switches and negations',
    options: 'filter: {site: [oslo, riga], has_primary_ip: true, role__n: web, name__empty: false}',
    hosts: ['db1'],
  },
  { title: 'a misspelt filter', options: 'filter: {stie: oslo}', error: 'did you mean `site`?' },
  {
    title: 'a misspelt custom field',
    options: 'filter: {cf_team: a, cf_backup: true, cf_taem: a}',
    error: 'no filter `cf_taem`',
  },
  {
    title: 'a custom text that others contain',
    options: 'filter: {cf_team: ops}',
    hosts: ['web1'],
  },
  {
    title: 'a list of custom texts',
    options: 'filter: {cf_team: [ops, devops]}',
    hosts: ['web1', 'db1'],
  },
  {
    title: 'a negated custom text',
    options: 'filter: {site: oslo, cf_team__n: Ops}',
    error: 'no filter `cf_team__n`',
  },
  {
    title: 'a switch that is neither on nor off',
    options: 'filter: {has_primary_ip: maybe}',
    error: 'unless it is `true` or `false`',
  },
  { title: 'an unknown site', options: 'filter: {site: rome}', error: 'rome is not one of' },
  {
    title: 'a parameter that is no filter',
    options: 'filter: {limit: 1}',
    error: 'no filter `limit`',
  },
  {
    title: 'a misspelt key with a default',
    options: 'filter: {site: oslo}',
    name: `"nmae | default('x')"`,
    error: 'did you mean `name`?',
  },
  { title: 'virtual machines', options: 'objects: virtual-machines', hosts: ['app1'] },
  {
    title: 'a token of the old format',
    options: 'filter: {site: oslo}',
    token: netboxTokens.deviceReader,
    hosts: ['web1', 'db1'],
  },
  {
    title: 'a token that may not read virtual machines',
    options: 'objects: virtual-machines',
    token: netboxTokens.deviceReader,
    error: 'read virtual-machines (status 403)',
  },
  {
    title: 'a wrong token',
    options: 'objects: devices',
    token: 'c'.repeat(40),
    error: 'status 403',
  },
  {
    title: 'devices that are deleted during paging',
    options: 'filter: {id__gt: 4, id__lt: 14}',
    sql: "DELETE FROM dcim_device WHERE name IN ('node0000', 'node0001', 'node0004')",
    hosts: nodes(0, 1, 2, 3, 5, 6, 7, 8),
  },
];

export async function checkNetboxCase(
  { options, name = 'name', token = netboxTokens.admin, hosts, error = '' }: NetboxCase,
  url: string,
  fetch: Machine['fetch'],
): Promise<void> {
  const inventory = `host_sources:
  boxes: {type: netbox, url: "${url}", fields: {name: {type: hostname, from: ${name}}}, ${options}}
hosts:
  - {each: boxes, name: "\${boxes.name}"}
`;
  const fleet = createFleet(inventory, { machine: () => ({ ...nodeSystem.machine(), fetch }) });
  fleet.env.NETBOX_TOKEN = token;
  const { exitCode, stdout, stderr } = await fleet.run('refresh');
  expect(exitCode, stderr).to.equal(hosts === undefined ? 1 : 0);
  expect(stderr).to.include(error);
  expect(stdout + stderr).not.to.include(token);
  if (hosts !== undefined) expect(listedHosts(await fleet.run('--list'))).to.deep.equal(hosts);
}

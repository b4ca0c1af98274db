/** A real NetBox with PostgreSQL and Redis on loopback. UPDATE_GOLDEN=1 records its answers. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { netboxTokens, startNetbox, type Netbox } from '../../../scripts/tools/netbox-server.mjs';
import { requestOverHttp } from '../../../src/base/platform/http-request.js';
import { ansibleVersions, projectRoot } from '../../support/ansible.js';
import { createFleet, listedHosts } from '../../support/inventory/live-fleet.js';
import {
  checkNetboxCase,
  netboxCases,
  pageSize,
  recordingPath,
  type Recording,
} from '../../support/inventory/netbox-cases.js';
import { Reader } from '../../support/pages/reader.js';
import { matchesOutput, stepsOf } from '../../support/pages/steps.js';

describe('a real NetBox', function () {
  const recording: Recording = {};
  let netbox: Netbox;
  before(async () => {
    netbox = await startNetbox();
  });
  after(async () => {
    await netbox.stop();
    if (process.env.UPDATE_GOLDEN === '1')
      writeFileSync(recordingPath, `${JSON.stringify(recording, undefined, 1)}\n`);
  });

  it('gives every device of a fleet that needs several pages', async () => {
    const fleet = createFleet(`host_sources:
  lab: {type: netbox, url: "${netbox.url}", max_age: 5m, filter: {site: lab}, fields: {name: hostname}}
hosts:
  - {each: lab, name: "\${lab.name}"}
`);
    fleet.env.NETBOX_TOKEN = netboxTokens.admin;
    expect(listedHosts(await fleet.run('--list'))).to.have.length(1200);
  });

  it('suggests an inventory with its addresses and roles', async () => {
    const fleet = createFleet(
      `host_sources: {oslo: {type: netbox, url: "${netbox.url}", filter: {site: oslo}}}`,
    );
    fleet.env.NETBOX_TOKEN = netboxTokens.admin;
    const { stdout } = await fleet.run('refresh --suggest');
    writeFileSync(join(fleet.folder, 'inventory.yaml'), stdout);
    expect(await fleet.run('refresh'), stdout).to.include({ exitCode: 0 });
    expect((await fleet.run('--host db1')).stdout)
      .to.include('"192.0.2.12"')
      .and.include('"db"');
  });

  it('leads from the guide to a play', async () => {
    const [ansible] = (await ansibleVersions()).slice(-1);
    if (ansible === undefined) throw new Error('no ansible-core is available');
    const reader = new Reader(ansible);
    const page = readFileSync(join(projectRoot, 'docs/guides/netbox.md'), 'utf8')
      .replaceAll('https://netbox.example.com', netbox.url)
      .replace('nbt_KEY.SECRET', netboxTokens.admin);
    const steps = stepsOf(page);
    expect(steps.filter(({ kind }) => kind === 'command')).to.have.length.above(3);
    for (const step of steps) {
      if (step.kind === 'file') reader.save(step.path, step.text);
      if (step.kind !== 'command') continue;
      const { exitCode, output } = await reader.run(step.text);
      expect(exitCode, `${step.text}\n${output}`).to.equal(step.exitCode);
      if (step.output.trim() !== '')
        expect(matchesOutput(step.output, output), output).to.equal(true);
    }
  });

  for (const example of netboxCases)
    it(`handles ${example.title}`, async () => {
      const answers: Recording[string] = [];
      recording[example.title] = answers;
      await checkNetboxCase(example, netbox.url, async (request) => {
        const url = request.url.replace('limit=1000', `limit=${pageSize}`);
        const response = await requestOverHttp({ ...request, url });
        if ('failure' in response) return response;
        if (example.sql !== undefined && url !== request.url) await netbox.sql(example.sql);
        const body = response.body.replaceAll(netbox.url, 'http://netbox.invalid');
        answers.push([request.url.slice(netbox.url.length), response.status, body]);
        return response;
      });
    });
});

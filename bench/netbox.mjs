/** `refresh` beside `nb_inventory` on one real NetBox. A relay on loopback counts requests and bytes. */
import { once } from 'node:events';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { netboxTokens, startNetbox } from '../scripts/tools/netbox-server.mjs';
import { findNetbox } from '../scripts/tools/netbox-tools.mjs';
import { run } from '../scripts/tools/pip-install.mjs';
import { findEc2Tools } from '../scripts/tools/source-tools.mjs';
import { maxRepeatedSeconds, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const limit = 0.25;

/** Sets the exit code if `refresh` takes more than its share of the plugin's time. */
export async function measureNetbox(bench, rounds) {
  const netbox = await startNetbox();
  const relay = await startRelay(netbox.url);
  try {
    const contenders = await prepare(bench, relay.url);
    const runs = contenders.map(() => []);
    // The first round is not counted: the plugin then stores NetBox's schema, and NetBox warms up.
    for (let round = 0; round <= rounds; round++)
      for (const [index, contender] of contenders.entries())
        if (round < 2 || runs[index][1].seconds <= maxRepeatedSeconds)
          runs[index].push(await measureRun(contender, relay));
    const medians = runs.map(
      ([, ...counted]) => counted.sort((a, b) => a.seconds - b.seconds)[counted.length >> 1],
    );
    const ratio = medians[0].seconds / medians[1].seconds;
    judge('netbox: `refresh`', ratio, limit);
    const rows = medians.map(({ seconds, requests, bytes }, index) => [
      contenders[index].label,
      `${seconds.toFixed(2)} s`,
      requests,
      `${Math.round(bytes / 1000).toLocaleString('en')} kB`,
    ]);
    return `## NetBox

1,204 devices and a virtual machine, with name, address, site and role; \`nb_inventory\` has its default options.
\`refresh\` takes ${ratio.toFixed(2)} of its time (limit: ${limit}).

${table(['', 'time', 'requests', 'received'], rows)}`;
  } finally {
    relay.server.close();
    await netbox.stop();
  }
}

async function prepare({ work, tool }, url) {
  const cwd = join(work, 'netbox');
  const [{ programs }, { packages }] = await Promise.all([findEc2Tools(), findNetbox()]);
  mkdirSync(join(cwd, 'python'), { recursive: true });
  symlinkSync(join(packages, 'pytz'), join(cwd, 'python', 'pytz'));
  const source = (objects) => `
    type: netbox
    url: ${url}
    objects: ${objects}
    where: name is not none
    fields:
      name: {type: hostname, from: "name ~ '.' ~ site.slug"}
      ip: {type: ip | null, from: "primary_ip.address.split('/')[0]"}
      role: {type: string, from: role.slug}`;
  const entry = (name) => `
  - each: ${name}
    name: \${${name}.name}
    vars: {device_role: "\${${name}.role}"}
    transport: {type: ssh, host: "\${${name}.ip}"}`;
  writeFileSync(
    join(cwd, 'inventory.yaml'),
    `host_sources:\n  devices:${source('devices')}\n  vms:${source('virtual-machines')}\nhosts:${entry('devices')}${entry('vms')}\n`,
  );
  writeFileSync(
    join(cwd, 'netbox.yml'),
    `plugin: netbox.netbox.nb_inventory
api_endpoint: ${url}
token: {type: Bearer, value: ${netboxTokens.admin}}
group_by: [sites]
timeout: 900
`,
  );
  const env = {
    PATH: process.env.PATH,
    HOME: cwd,
    LC_ALL: 'C.UTF-8',
    PYTHONPATH: join(cwd, 'python'),
    NETBOX_TOKEN: netboxTokens.admin,
  };
  const plugin = [join(programs, 'ansible-inventory'), '-i', 'netbox.yml', '--list'];
  return [
    { label: '`refresh`', command: [tool, 'refresh'], expected: '1203 records', cwd, env },
    { label: '`nb_inventory`', command: plugin, expected: 'node1199', cwd, env },
  ];
}

async function measureRun({ command: [program, ...args], expected, cwd, env }, { traffic }) {
  rmSync(join(cwd, '.inventory.hosts'), { recursive: true, force: true });
  Object.assign(traffic, { requests: 0, bytes: 0 });
  const start = performance.now();
  const { code, stdout, stderr } = await run(program, args, { cwd, env });
  if (code !== 0 || !stdout.includes(expected)) throw new Error(`${program} failed: ${stderr}`);
  return { seconds: (performance.now() - start) / 1000, ...traffic };
}

async function startRelay(target) {
  const traffic = { requests: 0, bytes: 0 };
  const server = createServer(({ url, headers }, response) => {
    traffic.requests++;
    request(target + url, { headers }, (answer) => {
      answer.on('data', ({ length }) => (traffic.bytes += length));
      answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    }).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, traffic, url: `http://127.0.0.1:${server.address().port}` };
}

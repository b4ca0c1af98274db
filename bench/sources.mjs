/** Compares hosts from sources with the same hosts written by hand, and a snapshot with the real `aws_ec2` plugin. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startEc2 } from '../scripts/tools/source-tools.mjs';
import { cost, measureInTurn, table } from './measure.mjs';

const roles = ['web', 'db', 'cache', 'queue'];
const head = `#!/usr/bin/env inventory-script
plugin: inventory-script
types: {Role: {enum: [${roles.join(', ')}]}}
variables: {rack: string, role: Role}
tags:
${roles.map((role, index) => `  ${role}: {vars: {workers: ${index + 1}}}\n`).join('')}`;
const fields = 'fields: {name: hostname, ip: ip, port: port, role: Role, rack: string}';
const entry = ({ name, ip, port, role, rack }) => `    name: ${name}
    tags: [${role}]
    transport: {type: ssh, host: ${ip}, port: ${port}}
    vars: {rack: ${rack}, role: ${role}}
`;
const references = Object.fromEntries(
  ['name', 'ip', 'port', 'role', 'rack'].map((name) => [name, `"\${fleet.${name}}"`]),
);

/** moto takes long to launch instances, so this fleet is small. */
const ec2Hosts = 100;

export async function measureSources(bench, { sizes, rounds }) {
  const costs = sizes.map((size) => measureLists(bench, size, rounds));
  const rows = costs.map(([written, ...sourced], index) => [
    sizes[index].toLocaleString('en'),
    cost(written),
    ...sourced.map((each) => `${cost(each)} (${(each.seconds / written.seconds).toFixed(2)}×)`),
  ]);
  return `## Host sources

\`--list\` of the same hosts, with the same declared types:

${table(['Hosts', 'Written by hand', 'From a CSV file', 'From a snapshot'], rows)}${await measureEc2(bench, ec2Hosts, rounds)}`;
}

function measureLists({ work, tool, env }, size, rounds) {
  const folder = join(work, `sources-${size}`);
  mkdirSync(folder);
  const hosts = Array.from({ length: size }, (_, index) => ({
    name: `host${index}.example.org`,
    ip: `10.${index >> 16}.${(index >> 8) & 255}.${index & 255}`,
    port: 22 + (index % 3),
    role: roles[index % roles.length],
    rack: `r${index % 500}`,
  }));
  const sourced = (input) =>
    `${head}host_sources:\n  fleet: {type: csv, ${input}, ${fields}}\nhosts:\n  - each: fleet\n${entry(references)}`;
  const rows = [Object.keys(references), ...hosts.map(Object.values)];
  const files = {
    'hosts.csv': rows.map((cells) => `${cells.join(',')}\n`).join(''),
    'written.yaml': `${head}hosts:\n${hosts.map((host) => `  - ${entry(host).trimStart()}`).join('')}`,
    'csv.yaml': sourced('file: hosts.csv'),
    'snapshot.yaml': sourced('command: [cat, hosts.csv]'),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  execFileSync(tool, ['-i', join(folder, 'snapshot.yaml'), 'refresh'], { env, stdio: 'ignore' });
  const commands = ['written', 'csv', 'snapshot'].map((name) => ({
    command: [process.execPath, tool, '--list', join(folder, `${name}.yaml`)],
    env,
    // Only the end of the output is kept.
    expected: hosts.findLast(({ role }) => role === 'web').name,
  }));
  return measureInTurn(commands, rounds);
}

async function measureEc2({ work, tool, env, ansibleEnv }, size, rounds) {
  const ec2 = await startEc2();
  try {
    await ec2.launchInstances(
      roles.map((role) => [Math.ceil(size / roles.length), { Role: role }]),
    );
    const [plugin, inventory, play] = ['fleet.aws_ec2.yml', 'ec2.yaml', 'ec2-play.yml'].map(
      (name) => join(work, name),
    );
    writeFileSync(
      plugin,
      'plugin: amazon.aws.aws_ec2\nregions: [us-east-1]\nhostnames: [instance-id]\n',
    );
    writeFileSync(
      inventory,
      `${head.replace('/usr/bin/env inventory-script', tool)}host_sources:
  fleet:
    type: ansible
    inventory: fleet.aws_ec2.yml
    fields: {instance_id: hostname, private_ip_address: ip, role: {type: Role, from: ec2_tags.Role}}
hosts:
  - each: fleet
    name: \${fleet.instance_id}
    tags: ["\${fleet.role}"]
    transport: {type: ssh, host: "\${fleet.private_ip_address}"}
`,
      { mode: 0o755 },
    );
    // `debug` runs on the controller, so nothing connects to the addresses that moto invents.
    writeFileSync(
      play,
      '- {hosts: "all[0]", gather_facts: false, tasks: [debug: {msg: started}]}\n',
    );
    // The folder of Node.js may hold another Ansible, without the plugin.
    const playEnv = { ...ansibleEnv(env), ...ec2.env };
    execFileSync(tool, ['-i', inventory, 'refresh'], { env: playEnv });
    const [live, stored] = measureInTurn(
      [plugin, inventory].map((source) => ({
        command: ['ansible-playbook', '-i', source, play],
        env: playEnv,
        expected: 'started',
      })),
      rounds,
    );
    return `
A play with one task, with ${size} instances in moto on loopback, takes ${live.seconds.toFixed(2)} s with \`aws_ec2\` and ${stored.seconds.toFixed(2)} s with a snapshot.
`;
  } finally {
    await ec2.stop();
  }
}

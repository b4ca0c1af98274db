/** `diff` of one edited value among templates, beside the same `diff` with nothing to evaluate. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const hostCount = 10_000;

/** Five templates give the same result on all hosts, five one for each role, and ten one for each host. */
const templates = {
  ...repeat('mirror', (index) => `https://mirror${index}.{{ domain }}/{{ release }}`),
  ...repeat('service', (index) => `{{ role }}-${index}.{{ site | lower }}.{{ domain }}`),
  ansible_host: '{{ inventory_hostname }}.{{ domain }}',
  url: 'https://{{ ansible_host }}:{{ port }}/',
  health: '{{ url }}health',
  metrics: "{{ url | regex_replace('^https', 'http') }}metrics",
  certificate: '/etc/ssl/{{ ansible_host }}.pem',
  label: "{{ inventory_hostname | upper }} in rack {{ rack | default('none') }}",
  logs: '{{ data }}/log/{{ inventory_hostname }}',
  backups: '{{ data }}/backup/{{ inventory_hostname }}',
  workers: '{{ cpus * 2 + 1 }}',
  motd: '{{ label }} runs {{ role }}',
};

const values = { domain: 'example.org', release: 'stable', port: 8443, data: '/srv', owner: 'ops' };

/**
 * The edited variable, how many templates of each host read it, and the last name that `diff` lists.
 * `port` and `domain` reach results that must be hidden host by host, so their limit is higher.
 */
const edits = [
  { edited: 'owner', reached: 0, last: 'owner', limit: 2 },
  { edited: 'release', reached: 5, last: 'mirror5', limit: 2 },
  { edited: 'port', reached: 3, last: 'url', limit: 3 },
  { edited: 'data', reached: 2, last: 'logs', limit: 2 },
  { edited: 'domain', reached: 15, last: 'url', limit: 3 },
];

/** Sets the exit code if a limit is missed. */
export function measureTemplates({ work, tool, env }, rounds) {
  const rows = edits.map(({ edited, reached, last, limit }) => {
    const commands = [false, true].map((isEvaluated) => {
      const sides = [undefined, edited].map((name) => {
        const folder = join(work, `templates-${edited}-${isEvaluated}-${name ?? 'old'}`);
        mkdirSync(folder);
        writeFileSync(join(folder, 'inventory.yaml'), generate(name, isEvaluated));
        return join(folder, 'inventory.yaml');
      });
      const script = '"$0" diff "$1" "$2"; test $? = 1';
      const expected = ` ${isEvaluated ? last : edited} `;
      return { command: ['sh', '-c', script, tool, ...sides], env, expected };
    });
    const [plain, evaluated] = measureInTurn(commands, rounds).map(({ seconds }) => seconds);
    judge(`templates: \`${edited}\``, evaluated / plain, limit);
    const ratio = (evaluated / plain).toFixed(2);
    return [
      `\`${edited}\``,
      reached,
      `${plain.toFixed(2)} s`,
      `${evaluated.toFixed(2)} s (${ratio}×)`,
      `${limit}×`,
    ];
  });
  return `## Templates in \`diff\`

${hostCount.toLocaleString('en')} hosts with ${Object.keys(templates).length} templates each, and one edited value that all hosts have. For comparison, the templates are
replaced by plain text of the same length.

${table(['edited', 'templates reached on each host', 'plain text', 'templates', 'limit'], rows)}`;
}

function repeat(prefix, template) {
  return Object.fromEntries([1, 2, 3, 4, 5].map((index) => [`${prefix}${index}`, template(index)]));
}

function generate(edited, isEvaluated) {
  const lines = ['vars:'];
  for (const [name, value] of Object.entries(values))
    lines.push(`  ${name}: ${value}${name === edited ? '2' : ''}`);
  for (const [name, text] of Object.entries(templates))
    lines.push(`  ${name}: "${isEvaluated ? text : text.replaceAll('{{', '((')}"`);
  lines.push('tags:');
  for (let index = 0; index < 10; index++) {
    lines.push(`  role${index}: {order: 1, vars: {role: role${index}}}`);
    lines.push(`  site${index}: {order: 2, vars: {site: Site${index}}}`);
  }
  lines.push('hosts:');
  for (let index = 0; index < hostCount; index++)
    lines.push(
      `  - name: host${index}`,
      `    tags: [role${index % 10}, site${Math.floor(index / 1000)}]`,
      `    vars: {rack: ${index % 40}, cpus: ${2 ** (index % 5)}}`,
    );
  return `${lines.join('\n')}\n`;
}

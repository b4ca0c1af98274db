/** The language server in a project with an INI inventory and many roles: a hover after an edit, beside a cold `explain`. Needs Linux. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { startServer } from './language-client.mjs';
import { measureInTurn, table } from './measure.mjs';
import { provideCore } from './ordinary.mjs';
import { generateRoles } from './playbooks.mjs';
import { judge } from './verdict.mjs';

const [roleCount, editCount, editsPerPause] = [300, 1000, 20];
const limits = { hover: 0.1, megabytes: 500, growth: 1.25 };
const [defaults, groupVars, template] = [
  'roles/role7/defaults/main.yml',
  'group_vars/web.yml',
  'roles/role7/templates/app.conf.j2',
];

/** Each sets the variable in one line of the template. */
const kinds = [
  {
    title: "a role's defaults",
    file: defaults,
    line: 0,
    edit: (text, value) => text.replace('role7_value2: text 2', `role7_value2: ${value}`),
  },
  {
    title: '`group_vars`',
    file: groupVars,
    line: 1,
    edit: (text, value) => text.replace('role7_value1: 1', `role7_value1: ${value}`),
  },
];

/** Sets the exit code if a limit is missed. */
export async function measureProjectEditor(bench, rounds) {
  const { work, tool } = bench;
  const core = (await findAnsibles()).cores.at(-1);
  if (core === undefined)
    return '## Language server in a project\n\nSkipped: no ansible-core is available.\n';
  const folder = join(work, 'project-editor');
  const env = { ...provideCore(bench, core), ANSIBLE_CONFIG: join(folder, 'ansible.cfg') };
  generate(folder);
  const command = [
    'sh',
    '-c',
    'cd "$0" && exec "$@"',
    folder,
    tool,
    'explain',
    'web1',
    'role7_value1',
  ];
  const [{ seconds: cold }] = measureInTurn(
    [{ command, env, expected: 'default of role' }],
    rounds,
  );
  const server = await startServer(tool, folder, env);
  const { times, memory, startsPrograms, whileLinting } = await edit(server, folder).finally(
    server.stop,
  );
  const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
  const ratios = times.map((own) => median(own) / 1000 / cold);
  judge('project-editor: hover', Math.max(...ratios), limits.hover);
  judge('project-editor: other programs', Number(startsPrograms), 0);
  judge('project-editor: megabytes', Math.max(...memory), limits.megabytes);
  judge('project-editor: growth of memory', memory.at(-1) / memory[0], limits.growth);
  const rows = kinds.map(({ title }, index) => [
    title,
    `${Math.round(median(times[index]))} ms`,
    ratios[index].toFixed(3),
  ]);
  return `## Language server in a project

${roleCount} roles in 3,000 files, with an INI inventory. A cold \`explain\` takes ${Math.round(cold * 1000)} ms. The time is from an edit to a hover that shows
the new value (median; limit: ${limits.hover} of \`explain\`).

${table(['edit of', 'time', 'share of `explain`'], rows)}
The edits started ${startsPrograms ? 'another program' : 'no other program'}. While \`lint\` ran, the slowest answer took ${Math.round(whileLinting)} ms. Resident memory after each fifth of
${editCount.toLocaleString('en')} edits: ${memory.join(', ')} MB (limit: ${limits.megabytes} MB, and ${limits.growth} times the first).
`;
}

function generate(folder) {
  generateRoles(folder, roleCount);
  rmSync(join(folder, 'inventory.yaml'));
  const tasks = 'roles/role7/tasks/main.yml';
  const files = {
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': '[web]\nweb[1:9]\n',
    [groupVars]: 'role7_value1: 1\nlog_level: info\n',
    [template]: '{{ role7_value2 }}\n{{ role7_value1 }}\n',
    [tasks]: `${readFileSync(join(folder, tasks), 'utf8')}- ansible.builtin.template: {src: app.conf.j2, dest: /etc/app.conf}\n`,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** Every few edits, it adds a mistake and waits for its finding, so that `lint` runs too. */
async function edit({ connection, pid, diagnosticsThat }, folder) {
  const uriOf = (file) => pathToFileURL(join(folder, file)).href;
  const texts = new Map(
    [defaults, groupVars, template].map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  let version = 0;
  const put = (file, text) =>
    connection.sendNotification('textDocument/didChange', {
      textDocument: { uri: uriOf(file), version: ++version },
      contentChanges: [{ text }],
    });
  const hover = (line) =>
    connection.sendRequest('textDocument/hover', {
      textDocument: { uri: uriOf(template) },
      position: { line, character: 5 },
    });
  const waitForLint = async (key) => {
    const linted = diagnosticsThat((diagnostics) =>
      diagnostics.some(({ message }) => message.includes(`\`${key}\``)),
    );
    await put(groupVars, `${texts.get(groupVars)}${key}: 1\n${key}: 2\n`);
    let slowest = 0;
    while ((await Promise.race([linted, sleep(50)])) === undefined) {
      const start = performance.now();
      await connection.sendRequest('textDocument/documentSymbol', {
        textDocument: { uri: uriOf(groupVars) },
      });
      slowest = Math.max(slowest, performance.now() - start);
    }
    return slowest;
  };
  for (const [file, text] of texts)
    await connection.sendNotification('textDocument/didOpen', {
      textDocument: { uri: uriOf(file), languageId: 'plaintext', version, text },
    });
  await Promise.all([hover(0), waitForLint('twice')]);
  const [times, memory, before] = [kinds.map(() => []), [], readChildTime(pid)];
  let whileLinting = 0;
  for (let count = 1; count <= editCount; count++) {
    const { file, line, edit: change } = kinds[count % kinds.length];
    const start = performance.now();
    await put(file, change(texts.get(file), `edit${count}`));
    const { contents } = await hover(line);
    times[count % kinds.length].push(performance.now() - start);
    if (!contents.value.includes(`"edit${count}"\` on 9 hosts`))
      throw new Error(`the hover lacks edit ${count}: ${contents.value}`);
    if (count % editsPerPause === 0)
      whileLinting = Math.max(whileLinting, await waitForLint(`twice${count}`));
    if (count % (editCount / 5) === 0) memory.push(readMegabytes(pid));
  }
  return { times, memory, whileLinting, startsPrograms: readChildTime(pid) !== before };
}

/** The page faults and processor time of the children that have ended. */
function readChildTime(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return [8, 13, 14].map((index) => fields[index]).join();
}

function readMegabytes(pid) {
  return Math.round(
    Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]) / 1024,
  );
}

/** The pages on editors are true: their recipes work in real editors, and their tables match the server. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../scripts/tools/ansible-core.mjs';
import { findEmacs } from '../../scripts/tools/emacs.mjs';
import { findNeovim, findRecentNeovim, type Neovim } from '../../scripts/tools/neovim.mjs';
import { defaultSettings } from '../../src/lsp/session/settings.js';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../support/ansible.js';
import { files } from '../support/editor/editor-fleet.js';
import { useEditors } from '../support/editor/protocol-editor.js';

const page = ['docs/guides/editors.md', 'docs/editors.md']
  .map((path) => readFileSync(join(projectRoot, path), 'utf8'))
  .join('\n');

function sectionOf(heading: string): string {
  return page.split(`# ${heading}\n`)[1]?.split('\n##')[0] ?? expect.fail(`no section ${heading}`);
}

function codeIn(text: string): string {
  return /```\w+\n([^]*?)```/.exec(text)?.[1] ?? expect.fail('no code block');
}

/** The cells of a section's table, without its header. */
function rowsOf(heading: string): string[][] {
  return (sectionOf(heading).match(/^\| `.*/gm) ?? []).map((row) =>
    row
      .replaceAll('`', '')
      .split(/ ?\| ?/)
      .slice(1),
  );
}

const consumer =
  'upstreams: {network: {source: ../network}}\nvariables: {id: string}\nhosts: [{name: a}]\nvars:\n  id: ';
const repository = {
  'network/inventory.yaml': 'exports:\n  vpc_id: {type: string}\n  port: {type: port}\nhosts: []\n',
  'web/inventory.yaml': `${consumer}\n`,
  'db/inventory.yaml': `${consumer}"\${network.vpc_id}"\n`,
  'site/ansible.cfg': '[defaults]\ninventory = hosts, inventory/more.ini\n',
  'site/hosts': '[web]\nweb1 http_port=8001\n',
  'site/inventory/more.ini': '[web]\nweb1 admin_port=8002\n',
  'site/group_vars/web': 'proxy_port: 8003\n',
  'site/site.yml': '- hosts: web\n  roles: [web]\n',
  'site/roles/web/tasks/main.yml':
    '- template: {src: site.conf.j2, dest: /a}\n- template: {src: index.html, dest: /b}\n',
  'site/roles/web/templates/site.conf.j2': 'listen {{ http_port }}\n',
  'site/roles/web/templates/index.html': '<p>{{ proxy_port }}</p>\n',
};

/** The value that a hover shows in each kind of file that has no YAML extension. */
const hovers = {
  'site/hosts': 8001,
  'site/inventory/more.ini': 8002,
  'site/group_vars/web': 8003,
  'site/roles/web/templates/site.conf.j2': 8001,
  'site/roles/web/templates/index.html': 8003,
};

/** Runs an editor in a repository of three typed inventories and an ordinary project, with the files of `setUp`. */
async function expectSession(
  { command, env }: Neovim,
  args: readonly string[],
  setUp: Readonly<Record<string, string>>,
): Promise<void> {
  const folder = temporaryFolder('editor');
  await run('git', ['init', '--quiet'], { cwd: folder });
  for (const [name, text] of Object.entries({ ...repository, ...setUp })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');
  const PATH = [dirname(tool), ansible.programs, process.env.PATH].join(delimiter);
  const { stdout, stderr } = await run(command, [...args], {
    cwd: folder,
    env: { ...env, PATH, HOME: folder, HOVERED_FILES: Object.keys(hovers).join(' ') },
  });
  expect(stdout.trim().split('\n'), stderr).to.deep.equal([
    'diagnostic on line 1',
    'diagnostic on line 5',
    'offered network.vpc_id',
    'completed  id: "${network.vpc_id}"',
    'defined on line 2 of network/inventory.yaml',
    'renamed  id: "${network.vpc}"',
    ...Object.entries(hovers).map(([file, value]) => `${file} shows ${value}`),
    'servers 1',
  ]);
}

describe('the recipes for editors', function () {
  const script = join(projectRoot, 'test/data/neovim.lua');
  const neovimArgs = ['--headless', '-n', '-i', 'NONE', '-u', 'init.lua', '-S', script];

  for (const [heading, find] of [
    ['Neovim 0.11 and newer', findRecentNeovim],
    ['Neovim 0.7 to 0.10', findNeovim],
  ] as const)
    it(`work in ${heading}`, async () => {
      await expectSession(await find(), neovimArgs, { 'init.lua': codeIn(sectionOf(heading)) });
    });

  it('work in Neovim with the entry for nvim-lspconfig', async () => {
    const name = 'lsp/inventory_script.lua';
    const entry = readFileSync(join(projectRoot, 'editors/nvim-lspconfig', name), 'utf8');
    await expectSession(await findRecentNeovim(), neovimArgs, {
      [`.config/nvim/${name}`]: entry,
      'init.lua': codeIn(entry.replace(/^--- ?/gm, '')),
    });
  });

  it('are the same for Helix as the entry for its registry', () => {
    const entry = readFileSync(join(projectRoot, 'editors/helix/languages.toml'), 'utf8');
    expect(codeIn(sectionOf('Helix'))).to.equal(entry);
  });

  it('work in Emacs', async () => {
    const emacs = await findEmacs();
    const args = [
      ...emacs.args,
      '--load',
      'init.el',
      '--load',
      join(projectRoot, 'test/data/emacs.el'),
    ];
    await expectSession(emacs, args, { 'init.el': codeIn(sectionOf('Emacs')) });
  });
});

/** Capabilities that are not named after their request. */
const providers: Readonly<Record<string, string>> = {
  formatting: 'documentFormatting',
  rangeFormatting: 'documentRangeFormatting',
  'semanticTokens/full': 'semanticTokens',
  'workspace/symbol': 'workspaceSymbol',
  'workspace/executeCommand': 'executeCommand',
};

describe('the tables about the language server', () => {
  const open = useEditors();

  it('are answered for exactly the requests that the server announces', async () => {
    const editor = await open(files);
    const supported =
      `completion hover definition references documentHighlight rename documentSymbol
      workspace/symbol documentLink codeAction codeLens workspace/executeCommand inlayHint
      semanticTokens/full formatting rangeFormatting`.split(/\s+/);
    const unsupported = ['declaration', 'onTypeFormatting', 'foldingRange', 'signatureHelp'];
    expect(
      Object.keys(editor.capabilities).filter((name) => name.endsWith('Provider')),
    ).to.have.members(supported.map((name) => `${providers[name] ?? name}Provider`));
    const position = { line: 10, character: 3 };
    const params = {
      position,
      range: { start: position, end: position },
      context: {},
      query: '',
      newName: 'flat',
      command: 'inventory-script.showLocations',
      arguments: ['', [], []],
    };
    for (const name of [...supported, ...unsupported]) {
      const method = name.startsWith('workspace/') ? name : `textDocument/${name}`;
      expect(
        await editor.ask(method, params).then(
          () => 'yes',
          () => 'no',
        ),
        name,
      ).to.equal(supported.includes(name) ? 'yes' : 'no');
    }
  });

  it('list all settings with their defaults', () => {
    expect(rowsOf('Settings').map((row) => row.slice(0, 2))).to.deep.equal(
      Object.entries(defaultSettings).map(([name, value]) => [name, JSON.stringify(value)]),
    );
  });
});

/** `docs/editors.md` is true: its recipes work in real editors, and its tables match the server. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../scripts/tools/ansible-core.mjs';
import { findEmacs } from '../../scripts/tools/emacs.mjs';
import { findNeovim, findRecentNeovim, type Neovim } from '../../scripts/tools/neovim.mjs';
import { defaultSettings } from '../../src/lsp/session/settings.js';
import { projectRoot, temporaryFolder, tool } from '../support/ansible.js';
import { files } from '../support/editor-fleet.js';
import { useEditors } from '../support/protocol-editor.js';

const page = readFileSync(join(projectRoot, 'docs/editors.md'), 'utf8');

function sectionOf(heading: string): string {
  return page.split(`# ${heading}\n`)[1]?.split('\n##')[0] ?? expect.fail(`no section ${heading}`);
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
const inventories = {
  network: 'exports:\n  vpc_id: {type: string}\n  port: {type: port}\nhosts: []\n',
  web: `${consumer}\n`,
  db: `${consumer}"\${network.vpc_id}"\n`,
};

/**
 * Runs an editor in a repository of three inventories, with the first code block of a section in
 * the file `recipeName`.
 */
async function expectSession(
  { command, env }: Neovim,
  args: readonly string[],
  heading: string,
  recipeName: string,
): Promise<void> {
  const folder = temporaryFolder('editor');
  await run('git', ['init', '--quiet'], { cwd: folder });
  for (const [name, text] of Object.entries(inventories)) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'inventory.yaml'), text);
  }
  writeFileSync(join(folder, recipeName), /```\w+\n([^]*?)```/.exec(sectionOf(heading))?.[1] ?? '');
  const PATH = [dirname(tool), dirname(process.execPath), process.env.PATH].join(delimiter);
  const { stdout, stderr } = await run(command, [...args], {
    cwd: folder,
    env: { ...env, PATH, HOME: folder },
  });
  expect(stdout.trim().split('\n'), stderr).to.deep.equal([
    'diagnostic on line 1',
    'diagnostic on line 5',
    'offered network.vpc_id',
    'completed  id: "${network.vpc_id}"',
    'defined on line 2 of network/inventory.yaml',
    'renamed  id: "${network.vpc}"',
    'servers 1',
  ]);
}

describe('the recipes for editors', function () {
  this.timeout(300_000);

  for (const [heading, find] of [
    ['Neovim 0.11 and newer', findRecentNeovim],
    ['Neovim 0.7 to 0.10', findNeovim],
  ] as const)
    it(`work in ${heading}`, async () => {
      const args = [
        '--headless',
        '-n',
        '-i',
        'NONE',
        '-u',
        'init.lua',
        '-S',
        join(projectRoot, 'test/data/neovim.lua'),
      ];
      await expectSession(await find(), args, heading, 'init.lua');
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
    await expectSession(emacs, args, 'Emacs', 'init.el');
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

/** The files in `editors/`, which are meant for the registries of editors. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import entry from '../../editors/schemastore/catalog-entry.json' with { type: 'json' };
import project from '../../package.json' with { type: 'json' };
import manifest from '../../packages/vscode/manifest.json' with { type: 'json' };
import { run } from '../../scripts/tools/ansible-core.mjs';
import { findNeovim } from '../../scripts/tools/neovim.mjs';
import { projectRoot, temporaryFolder, tool } from '../support/ansible.js';

const script = `
local config = dofile(vim.env.CONFIG)
vim.cmd('edit web/inventory.yaml')
vim.lsp.buf_attach_client(0, (vim.lsp.start or vim.lsp.start_client)(config))
vim.wait(120000, function() return #vim.diagnostic.get(0) > 0 end)
io.write(tostring(vim.tbl_contains(config.filetypes, vim.bo.filetype)), ' ', vim.diagnostic.get(0)[1].code)
`;

describe('files for the registries of editors', function () {
  it('start the server in Neovim', async () => {
    const neovim = await findNeovim();
    const folder = temporaryFolder('lspconfig');
    mkdirSync(join(folder, 'web'));
    writeFileSync(
      join(folder, 'web/inventory.yaml'),
      'plugin: inventory-script\nhosts: [{name: a, tags: [web]}]\n',
    );
    writeFileSync(join(folder, 'check.lua'), script);
    const config = join(projectRoot, 'editors/nvim-lspconfig/lsp/inventory_script.lua');
    const env = {
      ...neovim.env,
      HOME: folder,
      CONFIG: config,
      PATH: [tool, process.execPath].map(dirname).join(delimiter),
    };
    const { stdout, stderr } = await run(
      neovim.command,
      ['--clean', '--headless', '-n', '+luafile check.lua', '+qall!'],
      {
        cwd: folder,
        env,
      },
    );
    expect(stdout, stderr).to.equal('true check/unknown-tag');
  });

  it('point SchemaStore to the schema, for the same file names as the extension', () => {
    const [repository, path = ''] = new URL(entry.url).pathname.split('/main/');
    expect(repository).to.equal(new URL(project.homepage).pathname);
    expect(JSON.parse(readFileSync(join(projectRoot, path), 'utf8'))).to.include({
      $schema: 'http://json-schema.org/draft-07/schema#',
    });
    expect(entry.fileMatch).to.deep.equal(manifest.contributes.yamlValidation[0]?.fileMatch);
  });
});

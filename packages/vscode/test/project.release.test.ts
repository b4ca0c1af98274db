/** The packaged extension in a real VS Code, on a copy of `fixtures/shop`. `UPDATE_GOLDEN=1` also updates its screenshot. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { folder, home, useWindow, workbench } from './support/window.js';
import { eventually } from './support/workbench.js';
import { createShop } from './support/workspaces.js';

describe('the extension in an ordinary project', function () {
  const template = 'roles/nginx/templates/nginx.conf.j2';
  const groupVars = 'group_vars/live';
  useWindow('shop', createShop);

  it('answers in a template that is opened first, as plain text, and starts no program', async () => {
    await workbench.open(template, '{{ nginx_w');
    const language = await workbench.evaluate(({ editor }) => editor().document.languageId);
    expect(language).to.equal('plaintext');
    expect(await workbench.expectHover(/defaults\/main\.yml:1/)).not.to.contain('shop1');
    expect(existsSync(join(home, 'started'))).to.equal(false);
  });

  describe('that is trusted', () => {
    before(async () => {
      await workbench.trust();
      await workbench.reset();
      await workbench.command('workbench.action.toggleStatusbarVisibility');
    });

    it('shows the value on each host, with the Ansible that the setting names', async () => {
      await workbench.open(template, '{{ nginx_w');
      await workbench.expectHover(/`8` on 4 hosts[^]*`16` on 1 host: `shop1`[^]*`2` on 2 hosts/);
      await workbench.command('editor.action.showHover');
      await workbench.sees('.monaco-hover', 'shop1');
      // A hover starts with a quarter of the editor's height, and its lower edge can be dragged.
      const {
        x = 0,
        y = 0,
        height = 0,
      } = (await workbench.page.locator('.monaco-resizable-hover:visible').boundingBox()) ?? {};
      await workbench.page.mouse.move(x + 100, y + height - 1);
      await workbench.page.mouse.down();
      await workbench.page.mouse.move(x + 100, y + height + 100, { steps: 5 });
      await workbench.page.mouse.up();
      await workbench.picture('project');
    });

    it('shows a finding of lint for unsaved text in group_vars', async () => {
      await workbench.replace(groupVars, '8\n', '8\nnginx_prot: 8080\n');
      await workbench.expectProblems(groupVars, ['lint/unread-variable']);
    });

    it('answers in an inventory without an extension', async () => {
      await workbench.open('production', 'nginx_w');
      await workbench.expectHover(/Wins.*`shop1`/);
    });

    it('previews a template for a host, and follows unsaved edits to it and to its variables', async () => {
      const expectPreview = (pattern: RegExp): Promise<void> =>
        eventually(async () => {
          const text = await workbench.evaluate(({ vscode }) =>
            vscode.window.visibleTextEditors
              .find(({ document }) => document.uri.scheme === 'inventory-script-preview')
              ?.document.getText(),
          );
          expect(text).to.match(pattern);
        });
      await workbench.open(template);
      await workbench.page.getByRole('button', { name: 'Preview Template for Host' }).click();
      await workbench.page.locator('.quick-input-list').getByText('web2').click();
      await expectPreview(/^\/etc\/nginx\/nginx\.conf on web2\n[^]*worker_processes 8;/);
      await workbench.replace(groupVars, '8\n', '12\n');
      await expectPreview(/worker_processes 12;/);
      await workbench.replace(template, 'nginx_port', 'nginx_prot');
      await expectPreview(/error: .*nginx_prot/);
      await workbench.replace(template, 'nginx_prot', 'ansible_fqdn');
      await expectPreview(/note: 1 part is a fact[^]*listen ⟦ansible_fqdn⟧;/);
    });

    it('chooses an environment in the status bar, as long as there are several', async () => {
      const item = workbench.page.locator('.statusbar-item[id$="inventoryScript.environment"]');
      await workbench.open(template, '{{ nginx_w');
      await item.getByText('All environments').click();
      await workbench.page
        .locator('.quick-input-list')
        .getByText('staging', { exact: true })
        .click();
      await item.getByText('staging').waitFor();
      const settings = readFileSync(join(folder, '.vscode/settings.json'), 'utf8');
      expect(settings).to.contain('"inventoryScript.environment": "staging"');
      await eventually(async () => {
        expect(await workbench.expectHover(/`2` on 2 hosts/)).not.to.contain('shop1');
      });
      rmSync(join(folder, 'staging'));
      await workbench.command('inventoryScript.restart');
      await workbench.expectHover(/shop1/);
      await item.waitFor({ state: 'hidden' });
    });
  });
});

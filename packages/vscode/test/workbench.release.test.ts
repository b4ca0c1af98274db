/**
 * The packaged extension in a real VS Code. All tests share one window on a copy of `fixtures/fleet`.
 * `UPDATE_GOLDEN=1` also updates the screenshots in `images/`.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type {
  CodeAction,
  CodeLens,
  CompletionList,
  DocumentLink,
  SymbolInformation,
  WorkspaceEdit,
} from 'vscode';
import { projectRoot } from './support/launch.js';
import { folder, home, useWindow, workbench } from './support/window.js';
import { eventually } from './support/workbench.js';
import { createFleet } from './support/workspaces.js';

const web = 'web/inventory.yaml';
const notification = '.notification-list-item';

describe('the extension in VS Code', function () {
  useWindow('fleet', createFleet);

  before(async () => {
    await workbench.open(web);
    await workbench.expectServer('bundled');
  });

  it('is smaller than 3 MB', () => {
    expect(statSync(join(home, 'extension.vsix')).size).to.be.below(3_000_000);
  });

  it('does not run programs from an untrusted workspace', async () => {
    await workbench.open(web);
    await workbench.command('inventoryScript.diff');
    await workbench.sees(notification, 'disabled in Restricted Mode');
    expect(existsSync(join(folder, 'started'))).to.equal(false);
  });

  it('shows an error while typing, and fixes it', async () => {
    await workbench.replace(web, '[base', '[bsae');
    await workbench.expectProblems(web, ['check/unknown-tag']);
    await workbench.command('workbench.panel.markers.view.focus');
    await workbench.sees('.markers-panel', 'bsae');
    await workbench.picture('problems');
    const text = await workbench.evaluate(async ({ vscode, editor }) => {
      const { document, selection } = editor();
      const actions = await vscode.commands.executeCommand<CodeAction[]>(
        'vscode.executeCodeActionProvider',
        document.uri,
        selection,
        'quickfix',
      );
      const edit = actions.find(({ isPreferred }) => isPreferred)?.edit;
      if (edit !== undefined) await vscode.workspace.applyEdit(edit);
      return document.getText();
    });
    expect(text).to.contain('includes: [base]');
    await workbench.expectProblems(web, []);
  });

  it('completes a value with the references of its type', async () => {
    await workbench.replace(web, 'resolver: "${network.resolver}"', 'resolver: ');
    const offers = await workbench.evaluate(async ({ atCursor }) =>
      (await atCursor<CompletionList>('vscode.executeCompletionItemProvider')).items.map(
        ({ label }) => label,
      ),
    );
    expect(JSON.stringify(offers)).to.contain('network.gateway').and.not.contain('network.mtu');
    await workbench.command('editor.action.triggerSuggest');
    await workbench.sees('.suggest-widget', 'network.gateway');
    await workbench.command('toggleSuggestionDetails');
    await workbench.picture('completion');
    await workbench.accept('network.');
    await eventually(async () => {
      expect(await workbench.text()).to.match(/resolver: "\$\{network\.(gateway|resolver)\}"\n/);
    });
  });

  it('builds an inventory with an upstream from an empty file by completion', async () => {
    const draft = 'draft/inventory.yaml';
    mkdirSync(join(folder, 'draft'));
    writeFileSync(join(folder, draft), '');
    await workbench.open(draft);
    // The button shows that the file is recognized as an inventory.
    await workbench.page.locator('.editor-actions .codicon-open-preview').waitFor();
    const { keyboard } = workbench.page;
    await keyboard.press('Control+Space');
    await workbench.accept('new inventory');
    for (const key of ['Tab', 'Tab', 'Tab']) await keyboard.press(key);
    await workbench.command('editor.action.insertSnippet', { snippet: 'up' });
    await keyboard.press('Control+Space');
    await workbench.accept('upstreams');
    await workbench.accept('new upstream');
    await keyboard.press('Tab');
    await workbench.accept('../');
    await eventually(async () => {
      expect(await workbench.text()).to.match(/\nupstreams:\n {2}name:\n {4}source: \.\.\/\w+/);
    });
    await workbench.reset();
    rmSync(join(folder, 'draft'), { recursive: true });
  });

  it('shows merged values on hover', async () => {
    await workbench.open(web, '  work');
    await eventually(async () => {
      // The hover closes if lenses appear and move the text.
      await workbench.command('editor.action.showHover');
      await workbench.page
        .locator('.monaco-hover', { hasText: 'shop.example.org' })
        .waitFor({ timeout: 10_000 });
    });
    await workbench.picture('hover');
  });

  it('renames a tag in all files', async () => {
    await workbench.open(web, '[ba');
    const files = await workbench.evaluate(async ({ atCursor, pathOf }) => {
      const edit = await atCursor<WorkspaceEdit>('vscode.executeDocumentRenameProvider', 'common');
      return edit.entries().map(([uri]) => pathOf(uri));
    });
    expect(files).to.have.members([web, 'network/inventory.yaml', 'tags.yaml']);
  });

  it('finds symbols in files that are not open', async () => {
    const symbols = await workbench.evaluate(async ({ vscode, pathOf }) => {
      const matches = await vscode.commands.executeCommand<SymbolInformation[]>(
        'vscode.executeWorkspaceSymbolProvider',
        'old.example',
      );
      return matches.map(({ name, location }) => `${name} ${pathOf(location.uri)}`);
    });
    expect(symbols).to.include('old.example.org legacy/inventory.yaml');
  });

  it('shows the hosts of a lens', async () => {
    await workbench.open(web);
    await eventually(async () => {
      // The editor recreates lens elements on every refresh, which can swallow a click.
      await workbench.page
        .locator('.codelens-decoration a', { hasText: '5 hosts' })
        .first()
        .click();
      await workbench.page
        .locator('.ref-tree', { hasText: 'shop.example.org' })
        .waitFor({ timeout: 10_000 });
    });
  });

  it('passes changed settings to the server', async () => {
    await workbench.open(web);
    for (const isEnabled of [false, true]) {
      await workbench.configure('codeLens', isEnabled);
      await eventually(async () => {
        const count = await workbench.evaluate(
          async ({ vscode, editor }) =>
            (
              await vscode.commands.executeCommand<CodeLens[]>(
                'vscode.executeCodeLensProvider',
                editor().document.uri,
              )
            ).length,
        );
        expect(count > 0).to.equal(isEnabled);
      });
    }
  });

  it('checks files in the language `ansible`, and leaves a CI file alone', async () => {
    await workbench.open('.gitlab-ci.yml');
    await workbench.open('network/inventory.yaml');
    await workbench.evaluate(async ({ vscode, editor }) => {
      await vscode.languages.setTextDocumentLanguage(editor().document, 'ansible');
    });
    await workbench.replace('network/inventory.yaml', '[base', '[bsae');
    await workbench.expectProblems('network/inventory.yaml', ['check/unknown-tag']);
    await workbench.expectProblems('.gitlab-ci.yml', []);
  });

  it('colours the parts of a reference', async () => {
    await workbench.open(web);
    // A token is an element of its own only if its colour differs from that of its neighbours.
    await workbench.sees('.view-line span', /^\$\{?$/);
  });

  describe('in a trusted workspace', () => {
    before(async () => {
      await workbench.trust();
      await workbench.expectServer('workspace');
      await workbench.reset();
      // The remaining tests are about the program in the package.
      rmSync(join(folder, 'node_modules'), { recursive: true });
      await workbench.command('inventoryScript.restart');
      await workbench.expectServer('bundled');
    });

    it('runs the program of the workspace', () => {
      expect(readFileSync(join(folder, 'started'), 'utf8')).to.equal('lsp');
    });

    it('explains the value at the cursor, with links to its sources', async () => {
      await workbench.open(web, '  work');
      await workbench.command('inventoryScript.explain');
      await workbench.expectOutput(/4 of 5 hosts/);
      await workbench.picture('explain');
      const targets = await workbench.evaluate(async ({ vscode, pathOf }) => {
        const view = vscode.Uri.parse('inventory-script-output:Explanation');
        const links = await vscode.commands.executeCommand<DocumentLink[]>(
          'vscode.executeLinkProvider',
          view,
        );
        return links.map(({ target }) => target && `${pathOf(target)}#${target.fragment}`);
      });
      expect(targets).to.include(`${web}#L11,7`);
    });

    it('opens the report of the chosen inventory, follows its links and refreshes it', async () => {
      await workbench.open('tags.yaml');
      await Promise.all([
        workbench.command('inventoryScript.report'),
        workbench.page.locator('.quick-input-list').getByText(web).click(),
      ]);
      const report = workbench.page.frameLocator('iframe.webview').frameLocator('#active-frame');
      await eventually(async () => {
        // The page sets this when it starts to follow its address.
        expect(await report.locator('h1').evaluate('history.scrollRestoration')).to.equal('manual');
      });
      await workbench.picture('report');
      await report.locator('nav a[href="#/hosts"]').dispatchEvent('click');
      await report.locator('h1', { hasText: 'Hosts' }).waitFor();
      await workbench.replace(web, 'shop.', 'store.');
      await workbench.evaluate(({ editor }) => editor().document.save());
      await report.locator('a[data-row]', { hasText: 'store.example.org' }).waitFor();
    });

    it('compares unsaved changes with HEAD', async () => {
      await workbench.replace(web, 'workers: 4', 'workers: 6');
      await workbench.command('inventoryScript.diff');
      await workbench.expectOutput(/workers.*4 (→|->) 6/);
    });

    it('validates inventories that are not open, and lists each problem once', async () => {
      const legacy = 'legacy/inventory.yaml';
      await workbench.expectProblems(legacy, []);
      await workbench.command('inventoryScript.validate');
      await workbench.expectProblems(legacy, ['check/unknown-tag']);
      await workbench.open(legacy);
      await workbench.command('inventoryScript.validate');
      await workbench.expectProblems(legacy, ['check/unknown-tag']);
      await workbench.replace(legacy, '[retired]', '[]');
      await workbench.expectProblems(legacy, []);
    });

    it('creates an executable inventory', async () => {
      const creation = workbench.command('inventoryScript.create');
      await workbench.page.locator('.quick-input-box input').fill('new fleet');
      await workbench.page.keyboard.press('Enter');
      await creation;
      expect(await workbench.text()).to.contain('plugin: inventory-script');
      expect(statSync(join(folder, 'new fleet/inventory.yaml')).mode & 0o100).to.equal(0o100);
    });

    it('reports a wrong path, and recovers when it is corrected', async () => {
      await workbench.configure('path', './missing');
      await workbench.sees(notification, `Cannot start ${folder}/missing`);
      await workbench.command('inventoryScript.showLog');
      await workbench.page.locator('.output-view [data-uri*="inventory-script"]').waitFor();
      await workbench.configure('path', join(projectRoot, 'bin/inventory-script'));
      await workbench.expectServer('setting');
    });

    describe('alongside yaml-language-server', () => {
      before(() => workbench.command('yaml.start'));

      it('does not override the schema of static inventories', async () => {
        await workbench.open('static/inventory.yaml');
        await workbench.expectProblems('static/inventory.yaml', ['other: Missing property "all".']);
      });

      it('shows each error once, and no false ones', async () => {
        await workbench.replace(web, 'order: 20', 'order: 20\n    order: 30');
        await workbench.replace(web, 'workers: 16', 'ports: !append [80]');
        await workbench.expectProblems(web, ['other: Map keys must be unique']);
        await workbench.replace(web, 'order: 30', 'colour: red');
        await workbench.expectProblems(web, ['schema/unknown-field']);
      });

      it('falls back to the schema if the server is disabled', async () => {
        await workbench.configure('enable', false);
        await workbench.expectServer('disabled');
        await workbench.replace(web, 'order: 20', 'order: 20\n    colour: red');
        await workbench.expectProblems(web, ['other: Property colour is not allowed.']);
      });
    });
  });
});

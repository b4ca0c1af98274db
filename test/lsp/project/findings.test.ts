import { expect } from 'chai';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { shop, tasks, template } from './shop.js';

describe('findings in a project', () => {
  const start = useProjectEditors();
  const misspelled = 'site.yml:2 lint/unmatched-name';
  const typo = shop['site.yml'].replace('hosts: web', 'hosts: wbe');

  it('appear for unsaved text, have their quick fixes, and go with the mistake', async () => {
    const editor = await start(shop);
    await editor.type('site.yml', typo);
    await editor.finding(misspelled);
    const fixes = await editor.fixes('site.yml', 'w|>be');
    expect(Object.values(fixes)).to.deep.equal([
      typo.replace(
        '  hosts: wbe',
        '  # inventory-script: ignore lint/unmatched-name\n  hosts: wbe',
      ),
    ]);
    await editor.type('site.yml', Object.values(fixes)[0]);
    expect(await editor.fixes('site.yml', 'w|>be')).to.deep.equal({});
    await editor.finding('site.yml:3 lint/unmatched-name', false);
    await editor.finding(misspelled, false);
  });

  it('appear in files that are not open, and follow the disk without a notification', async () => {
    const editor = await start({ ...shop, 'site.yml': typo });
    await editor.type(template);
    await editor.finding(misspelled);
    editor.disk.write('site.yml', shop['site.yml']);
    await editor.finding(misspelled, false);
  });

  it('include a group that does not exist', async () => {
    const editor = await start(shop);
    await editor.type('tasks/report.yml', shop['tasks/report.yml'].replace("'web'", "'cache'"));
    await editor.finding('tasks/report.yml:1 lint/missing-group');
  });

  it('go when the setting `lint` is switched off', async () => {
    const editor = await start({ ...shop, 'site.yml': typo });
    await editor.type(template);
    await editor.finding(misspelled);
    await editor.notify('workspace/didChangeConfiguration', {
      settings: { inventoryScript: { lint: false } },
    });
    await editor.finding(misspelled, false);
  });

  it('need no inventory, as in the repository of a role', async () => {
    const editor = await start({
      'defaults/main.yml': 'packages: [a]\n',
      'meta/main.yml': 'galaxy_info: {}\n',
      'tasks/main.yml': '- debug:\n  when: packages\n',
    });
    await editor.type('tasks/main.yml');
    await editor.finding('tasks/main.yml:2 lint/broken-condition');
    expect(Object.values(await editor.fixes('tasks/main.yml', 'p|>ack'))[0]).to.include(
      'is truthy',
    );
    expect(await editor.hover('tasks/main.yml', 'p|>ack')).to.include(
      '- `["a"]` in `defaults/main.yml:1`',
    );
  });

  it("show a broken file of a role, but leave syntax errors in playbooks and other tools' files alone", async () => {
    const others = {
      'docker-compose.yml': 'services:\n  a: {x: 1, x: 2}\n',
      '.gitlab-ci.yml': 'a: [\n',
      [tasks]: '- debug: {msg: "\n',
      'other.yml': '- hosts: db\n  tasks: [\n',
    };
    const editor = await start({ ...shop, 'site.yml': typo, 'group_vars/db.yml': 'a: 1\na: 2\n' });
    for (const [name, text] of Object.entries(others)) await editor.type(name, text);
    await editor.finding('group_vars/db.yml:1 lint/duplicate-key');
    expect(
      editor
        .findings()
        .filter((finding) => Object.keys(others).some((name) => finding.startsWith(name))),
    ).to.deep.equal([`${tasks}:1 lint/broken-file`]);
  });

  it('has no formatting, lenses, hints or highlighting outside typed inventories', async () => {
    const editor = await start({ ...shop, 'group_vars/web.yml': 'http_port:     8080\n' });
    const params = {
      options: { tabSize: 2, insertSpaces: true },
      context: { diagnostics: [], only: ['source.fixAll'] },
    };
    for (const method of [
      'formatting',
      'codeLens',
      'inlayHint',
      'codeAction',
      'semanticTokens/full',
    ]) {
      const answer = await editor.at<unknown[] | { data: unknown[] } | null>(
        method,
        'group_vars/web.yml',
        0,
        params,
      );
      expect(answer && 'data' in answer ? answer.data : (answer ?? []), method).to.deep.equal([]);
    }
  });
});

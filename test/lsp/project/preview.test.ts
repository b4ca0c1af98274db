import { expect } from 'chai';
import type { listTemplateHosts, Preview } from '../../../src/lsp/project/preview.js';
import { useProjectEditors, type ProjectEditor } from '../../support/editor/project-editor.js';
import { shop, template } from './shop.js';

const included = 'roles/nginx/templates/extra.j2';
const project = { ...shop, [template]: "listen {{ http_port }};\n{% include 'extra.j2' %}\n" };

function listHosts(
  editor: ProjectEditor,
  name = template,
): Promise<ReturnType<typeof listTemplateHosts>> {
  return editor.request('inventoryScript/templateHosts', { uri: editor.uri(name) });
}

function preview(
  editor: ProjectEditor,
  host = 'web1',
  name = template,
  environment = 'inventory.yaml',
): Promise<Preview> {
  return editor.request('inventoryScript/preview', { uri: editor.uri(name), environment, host });
}

describe('the preview of a template', () => {
  const start = useProjectEditors();
  const webHosts = ['web1', 'web2', 'web3'].map((host) => ({
    environment: 'inventory.yaml',
    host,
    paths: ['/etc/nginx.conf'],
  }));

  it('offers the hosts that get it, and shows the file of each', async () => {
    const editor = await start(project);
    expect(await listHosts(editor)).to.deep.equal({ hosts: webHosts, notes: [] });
    expect(await preview(editor)).to.deep.equal({
      paths: ['/etc/nginx.conf'],
      text: 'listen 8080;\n# extra\n',
      errors: [],
      notes: [],
    });
    expect((await preview(editor, 'web3')).text).to.equal('listen 9090;\n# extra\n');
  });

  it('follows unsaved edits to the template, an included file and variables, and changes on disk', async () => {
    const editor = await start(project);
    const text = async (): Promise<string> => (await preview(editor)).text;
    await text();
    await editor.type(template, editor.text(template).replace('listen', 'port'));
    expect(await text()).to.equal('port 8080;\n# extra\n');
    await editor.type(included, '# more\n');
    expect(await text()).to.equal('port 8080;\n# more\n');
    await editor.type('group_vars/web.yml', 'http_port: 1\ntls: {enabled: true}\n');
    expect(await text()).to.equal('port 1;\n# more\n');
    await editor.save('host_vars/web1.yml', 'http_port: 2\n');
    await editor.close(template);
    expect(await text()).to.equal('listen 2;\n# more\n');
  });

  it('takes the setting for extra variables', async () => {
    const editor = await start(project, { extraVars: ['http_port=7'] });
    expect((await preview(editor)).text).to.contain('listen 7;');
  });

  it('has a note for holes, and an error in place of a template that fails', async () => {
    const editor = await start(project);
    await editor.type(template, '{{ ansible_fqdn }}\n');
    expect(await preview(editor)).to.deep.include({
      text: '⟦ansible_fqdn⟧\n',
      notes: ['1 part is a fact'],
    });
    for (const text of ['\n{{ nowhere }}\n', '\n{% if %}\n']) {
      await editor.type(template, text);
      const { errors, text: shown } = await preview(editor);
      expect([shown, errors.length]).to.deep.equal(['', 1]);
      expect(errors[0]).to.contain(template);
      expect((await listHosts(editor)).hosts).to.deep.equal(webHosts);
    }
  });

  it('hides encrypted values and recognised secrets', async () => {
    const editor = await start({
      ...project,
      'host_vars/web1.yml':
        'db_password: hunter2hunter2\nkey: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162\n',
      [template]: 'a {{ db_password }}\nb {{ key }}\n',
    });
    expect((await preview(editor)).text).to.equal('a ⟦db_password⟧\nb ⟦key⟧\n');
  });

  it('names an encrypted file, which it does not open', async () => {
    const editor = await start({
      ...project,
      'group_vars/all/vault.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162\n',
      [template]: '{{ http_port }} {{ token }}\n',
    });
    const { text, notes } = await preview(editor);
    expect(text).to.equal('8080 ⟦token⟧\n');
    expect(notes.join()).to.contain('`group_vars/all/vault.yml` was not read');
  });

  it('shows the including file for a template that is only included', async () => {
    const editor = await start(project);
    expect((await listHosts(editor, included)).hosts).to.deep.equal(webHosts);
    expect(await preview(editor, 'web1', included)).to.deep.include({
      text: 'listen 8080;\n# extra\n',
      notes: ['this is the whole file, which includes the template'],
    });
  });

  it('says why there is nothing to show', async () => {
    const unused = 'roles/nginx/templates/unused.j2';
    const editor = await start({ ...project, [unused]: 'text\n' });
    expect(await listHosts(editor, unused)).to.deep.equal({
      hosts: [],
      notes: ['No task or service is known to write this file on a host, or to include it.'],
    });
    for (const host of ['db1', 'gone'])
      expect((await preview(editor, host)).errors).to.deep.equal([
        `no task or service writes this file on ${host}`,
      ]);
    expect((await preview(editor, 'web1', template, 'other')).errors).to.deep.equal([
      'the environment other is gone, or another is selected',
    ]);
    const alone = await start({ [template]: 'text\n' });
    expect((await listHosts(alone)).notes.join()).to.contain('No inventory was found');
  });

  it('refuses a request without a host, and one in a workspace that is not trusted', async () => {
    const [editor, untrusted] = [await start(project), await start(project, { isTrusted: false })];
    const request = editor.request('inventoryScript/preview', { uri: editor.uri(template) });
    expect(await request.catch(String)).to.contain('must be names');
    expect(await preview(untrusted).catch(String)).to.contain('needs a trusted workspace');
  });
});

/** The content of a `sensitive` file is shown to no one, and values of a private state stay private. */
import { expect } from 'chai';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { runCommandLine } from '../support/command-line.js';
import { edit } from '../support/editor/editing.js';
import { memorySystem } from '../support/memory-system.js';
import { everything, loadInventory, renderText, resolveHosts } from '../../src/index.js';

const head = 'hosts: [{name: h, tags: [t]}]\ntags: {t: {services: {app: {}}}}\n';
const inventory = (fields: string, more = ''): string =>
  `${head}${more}services:\n  app:\n    order: 1\n    configs:\n      main: {path: /a, sensitive: true, ${fields}}\n`;

const inventories = {
  valid: inventory('template: {inline: MARKER}'),
  'an error beside it': inventory('mode: 0600, template: {inline: MARKER}'),
  'a wrong shape': inventory('template: MARKER'),
  'a misspelt field': inventory('template: {inlin: MARKER}'),
  'a list': inventory('template: {inline: [MARKER]}'),
  'an alias': inventory('template: {inline: *t}', 'x-texts: {a: &t MARKER, b: 1e3}\n'),
  'a reference': inventory('template: {inline: "a${MARKER.x}"}', 'upstreams: {up: {source: up}}\n'),
  'a syntax error': inventory('template: {inline: "MARKER\\q"}'),
};

const commands = [
  'validate',
  'validate --format sarif',
  'validate --fix --dry-run',
  'lint',
  'format --check',
  'graph --vars',
  'report -o -',
];

describe('the template of a sensitive file is redacted', () => {
  for (const [name, text] of Object.entries(inventories))
    it(`by every command: ${name}`, async () => {
      const system = memorySystem(
        { '/w/inventory.yaml': text, '/w/up/inventory.yaml': 'hosts: []\n' },
        { cwd: '/w' },
      );
      for (const command of commands) {
        const { exitCode, stdout, stderr } = await runCommandLine(system, command.split(' '));
        expect(exitCode, stderr).to.be.oneOf(name === 'valid' ? [0] : [0, 1]);
        expect(stdout + stderr, command).to.match(/inventory\.yaml|sarif-2|@service_app/);
        expect(
          (stdout + stderr)
            .split('\n')
            .filter((line) => line.includes('MARKER'))
            .map((line) => line.slice(0, 200)),
          command,
        ).to.deep.equal([]);
      }
    });

  it('in the excerpts of `resolveHosts`', () => {
    const text =
      '{hosts: [{name: h, tags: [a, b]}], tags: {a: {vars: {x: 1}}, b: {vars: {x: 2}}}, services: {s: {order: 1, configs: {c: {path: /a, sensitive: true, template: {inline: MARKER}}}}}}';
    const loaded = loadInventory(memorySystem({ '/w/inventory.yaml': text }), '/w/inventory.yaml');
    const { diagnostics } = resolveHosts(loaded.value, everything);
    expect(diagnostics.map(({ code }) => code)).to.deep.equal(['resolve/equal-order-conflict']);
    expect(renderText(diagnostics, { excerpts: true, colour: false, limit: 9, width: 500 }))
      .to.include('x: 2')
      .and.not.include('MARKER');
  });

  it('in hover', () => {
    const text = `${inventories.valid}    processes: {p: {type: systemd, unit: p.service, restart_on: [config.ma|>in]}}\n`;
    const { session, located, offset } = edit({ 'inventory.yaml': text });
    expect(hoverAt(located(), offset, session.analyses())?.text).to.include('inline: <redacted>');
  });
});

describe('an expression that reads the template of a sensitive file', () => {
  const main = 'inventory_service_app.configs.main';
  const compose = `ansible:
  compose:
    copy: ${main}.template.inline
    part: "${main}.template.inline[1:] | lower"
    whole: inventory_service_app
    indirect: template
    path: ${main}.path
`;
  const run = (more: string, command: string) => {
    const vars = `vars: {template: "{{ ${main}.template.inline }}"}\n`;
    const text = inventory('template: {inline: xMARKER}', vars + compose + more);
    const files = { '/w/inventory.yaml': text, '/w/old.yaml': inventories.valid };
    return runCommandLine(memorySystem(files, { cwd: '/w' }), command.split(' '));
  };

  it('gives a sensitive value', async () => {
    for (const command of [
      'explain h',
      'explain h copy',
      'hosts --columns vars.copy,vars.part,vars.whole,vars.indirect',
      'hosts --where copy|int(base=copy)>copy',
      'get h part',
      'graph --vars',
      'report -o -',
      'diff old.yaml inventory.yaml',
    ]) {
      const { exitCode, stdout, stderr } = await run('', command);
      expect(exitCode, stderr).to.be.below(2);
      expect(/.{0,80}(?:MARKER|"marker").{0,80}/.exec(stdout + stderr)?.[0], command).to.be
        .undefined;
    }
    expect((await run('', 'get h path')).stdout).to.include('/a');
    expect((await run('', 'get h part --reveal')).stdout).to.include('marker');
    expect(JSON.parse((await run('', '--host h')).stdout)).to.include({ copy: 'xMARKER' });
  });

  it('cannot name a group, and is not quoted in errors', async () => {
    for (const key of ['copy', `${main}.template.inline`]) {
      const { stderr } = await run(`  keyed_groups: [{key: ${key}}]\n`, 'validate');
      expect(stderr).to.include('the key of this keyed group is sensitive');
    }
    expect((await run('  keyed_groups: [{key: path}]\n', 'validate')).exitCode).to.equal(0);
    const failed = await run('  strict: true\n  groups: {g: "{}[copy] > 1"}\n', 'validate');
    expect(failed.stderr).to.include('details are hidden').and.not.include('MARKER');
  });
});

describe('a report with values of a private state', () => {
  it('is private, also if it replaces a public file', async () => {
    const system = memorySystem(
      {
        '/w/inventory.yaml':
          'upstreams: {up: {source: up}}\nhosts: [{name: h}]\nvars: {a: "${up.a}"}\n',
        '/w/up/inventory.yaml': 'hosts: []\nexports: {a: {type: string}}\n',
        '/w/old.html': '',
      },
      { cwd: '/w' },
    );
    await runCommandLine(system, ['apply', '-i', 'up', '--set', 'a=1']);
    system.machine().setMode('/w/up/.inventory.state.json', 0o600);
    for (const name of ['new.html', 'old.html']) {
      await runCommandLine(system, ['report', '-o', name, '--force']);
      expect(system.modeOf(`/w/${name}`), name).to.equal(0o600);
    }
  });
});

import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runInit } from '../../src/cli/init/run-init.js';
import {
  newProjectConfig,
  pluginSettings,
  starterConfig,
  starterIgnore,
  starterInventory,
} from '../../src/cli/init/starter.js';
import { renderText } from '../../src/base/diagnostics/render-text.js';
import { validatePath } from '../../src/inventory/pipeline.js';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { version } from '../../src/base/platform/version.js';
import { shellWord } from '../../src/base/text/shell-word.js';
import { temporaryFolder } from '../support/ansible.js';
import { memorySystem, type MemoryEntry } from '../support/memory-system.js';

const next =
  '\nnext:\n  ./inventory.yaml validate\n  ./inventory.yaml explain web1\n  ansible-inventory -i inventory.yaml --graph\n';
const home = { cwd: '/fleet', env: { HOME: '/home/anna' } };
const installed = `installed inventory_script.core ${version} in /home/anna/.ansible/collections\n`;
const addSetting =
  'inventory-script: `ansible.cfg` already exists; add the line `any_unparsed_is_failed = true` to its section `[inventory]`\n';

interface Row {
  readonly title: string;
  readonly existing: Record<string, MemoryEntry>;
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

describe('runInit', () => {
  const rows: Row[] = [
    {
      title: 'writes its files',
      existing: {},
      exitCode: 0,
      stdout: `wrote inventory.yaml\nwrote ansible.cfg\n${installed}wrote .gitignore\n${next}`,
      stderr: '',
    },
    {
      title: 'keeps an inventory',
      existing: { '/fleet/inventory.yaml': 'mine' },
      exitCode: 1,
      stdout: 'wrote ansible.cfg\nwrote .gitignore\n',
      stderr: 'inventory-script: `inventory.yaml` already exists; it was not changed\n',
    },
    {
      title: 'writes no second inventory beside inventory.yml, and silently keeps a .gitignore',
      existing: {
        '/fleet/inventory.yml': 'mine',
        '/fleet/ansible.cfg': starterConfig,
        '/fleet/.gitignore': 'mine',
      },
      exitCode: 1,
      stdout: '',
      stderr: 'inventory-script: `inventory.yml` already exists; it was not changed\n',
    },
    {
      title: 'keeps existing settings, and reports the missing ones',
      existing: {
        '/fleet/ansible.cfg':
          '[defaults]\nany_unparsed_is_failed = true\n[inventory]\nany_unparsed_is_failed = false\n',
      },
      exitCode: 1,
      stdout: `wrote inventory.yaml\nwrote .gitignore\n${next}`,
      stderr: addSetting,
    },
    {
      title: 'does not mention settings that are complete',
      existing: {
        '/fleet/ansible.cfg':
          '[defaults]\r\nforks = 5\r\n[inventory]\r\nany_unparsed_is_failed=True  ; stop\r\n',
      },
      exitCode: 0,
      stdout: `wrote inventory.yaml\nwrote .gitignore\n${next}`,
      stderr: '',
    },
    {
      title: 'keeps settings that it cannot read',
      existing: { '/fleet/ansible.cfg': { failure: 'forbidden' } },
      exitCode: 1,
      stdout: `wrote inventory.yaml\nwrote .gitignore\n${next}`,
      stderr: addSetting,
    },
    {
      title: 'keeps a .gitignore, and reports which lines for states it lacks',
      existing: { '/fleet/.gitignore': '*.retry\n# .*.state.json*\n' },
      exitCode: 0,
      stdout: `wrote inventory.yaml\nwrote ansible.cfg\n${installed}.gitignore already exists; to keep applied values out of Git, add these lines:\n.*.state.json*\n.*.state.history/\n${next}`,
      stderr: '',
    },
    {
      title: 'does not mention a .gitignore that has the lines for states',
      existing: { '/fleet/.gitignore': '.*.state.history/\r\n.*.state.json*\r\n' },
      exitCode: 0,
      stdout: `wrote inventory.yaml\nwrote ansible.cfg\n${installed}${next}`,
      stderr: '',
    },
    {
      title: 'changes nothing if both exist',
      existing: {
        '/fleet/inventory.yaml': 'mine',
        '/fleet/ansible.cfg': 'mine',
        '/fleet/.gitignore': '',
      },
      exitCode: 1,
      stdout: '',
      stderr: `inventory-script: \`inventory.yaml\` already exists; it was not changed\n${addSetting}`,
    },
  ];
  for (const { title, existing, ...result } of rows) {
    it(title, async () => {
      const system = memorySystem({ '/fleet': { folder: true }, ...existing }, home);
      expect(await runInit(system)).to.deep.equal(result);
      for (const [path, entry] of Object.entries(existing))
        expect(system.files.get(path), path).to.equal(entry);
    });
  }

  it('creates the folder and prints the next steps', async () => {
    const system = memorySystem({ '/fleet': { folder: true } }, home);
    const result = await runInit(system, { directory: 'the net' });
    expect(result.stdout).to.equal(
      `wrote the net/inventory.yaml\nwrote the net/ansible.cfg\n${installed}wrote the net/.gitignore\n${next.replace('next:\n', "next:\n  cd 'the net'\n")}`,
    );
    expect(system.files.get('/fleet/the net/inventory.yaml')).to.equal(starterInventory);
    expect(system.files.get('/fleet/the net/ansible.cfg')).to.equal(
      newProjectConfig + pluginSettings,
    );
    expect(system.files.get('/fleet/the net/.gitignore')).to.equal(starterIgnore);
    expect(system.modes.get('/fleet/the net/inventory.yaml')).to.equal(0o755);
    expect(system.modes.get('/fleet/the net/ansible.cfg')).to.equal(0o644);
  });

  it('reports a folder that cannot be created', async () => {
    const system = memorySystem({ '/fleet/x': 'a file' }, home);
    expect(await runInit(system, { directory: 'x' })).to.deep.equal({
      exitCode: 1,
      stdout: '',
      stderr: 'inventory-script: folder `x` cannot be created: it already exists\n',
    });
  });

  it('reports files that cannot be written', async () => {
    const system = memorySystem({}, home);
    const refusing = {
      ...system,
      createFile: () => ({ failure: 'forbidden', detail: 'permission denied' }) as const,
    };
    const { exitCode, stdout, stderr } = await runInit(refusing);
    expect([exitCode, stdout]).to.deep.equal([1, '']);
    for (const name of ['inventory.yaml', 'ansible.cfg', '.gitignore'])
      expect(stderr).to.include(
        `inventory-script: \`${name}\` cannot be written: permission denied\n`,
      );
  });

  it('escapes control characters in the name of the folder', async () => {
    const result = await runInit(memorySystem({ '/x\x1b[31m': 'a file' }), {
      directory: '/x\x1b[31m',
    });
    expect(result.stderr).to.equal(
      'inventory-script: folder `/x\\x1b[31m` cannot be created: it already exists\n',
    );
  });

  it('creates an executable inventory on disk', async () => {
    const folder = temporaryFolder('init');
    const system = overlay(nodeSystem, { env: { HOME: temporaryFolder('home') } });
    expect((await runInit(system, { directory: folder })).exitCode).to.equal(0);
    expect(statSync(join(folder, 'inventory.yaml')).mode & 0o100).to.equal(0o100);
    expect((await runInit(system, { directory: folder })).exitCode).to.equal(1);
  });
});

describe('init with ansible-lint settings', () => {
  const init = async (
    files: Record<string, MemoryEntry>,
    directory = '.',
  ): Promise<ReturnType<typeof memorySystem>> => {
    const system = memorySystem({ '/fleet': { folder: true }, ...files }, home);
    await runInit(system, { directory });
    return system;
  };
  const before = '---\n# strict\nprofile: production   # all of it\n\nwarn_list: [yaml,  jinja]\n';
  const lists: [how: string, before: string, after: string][] = [
    ['an empty file', '', 'exclude_paths:\n  - inventory.yaml\n'],
    ['comments', '# none yet', '# none yet\nexclude_paths:\n  - inventory.yaml\n'],
    ['other settings', before, `${before}exclude_paths:\n  - inventory.yaml\n`],
    [
      'a list',
      'exclude_paths:   # not ours\n  - vendor/ # theirs\n  # generated\n  - "out/"\nskip_list:\n  - yaml\n',
      'exclude_paths:\n  # not ours\n  - vendor/ # theirs\n  # generated\n  - "out/"\n  - inventory.yaml\nskip_list:\n  - yaml\n',
    ],
    [
      'a list that is not indented',
      'exclude_paths:\n- vendor/\nskip_list:\n- yaml\n',
      'exclude_paths:\n- vendor/\n- inventory.yaml\nskip_list:\n- yaml\n',
    ],
    [
      'a list in brackets',
      'exclude_paths: [vendor/]\n',
      'exclude_paths: [vendor/, inventory.yaml]\n',
    ],
    ['an empty list', 'exclude_paths: []\n', 'exclude_paths:\n  - inventory.yaml\n'],
    [
      'no list',
      'exclude_paths:\noffline: true\n',
      'exclude_paths:\n  - inventory.yaml\noffline: true\n',
    ],
    [
      'a document with an end marker',
      'offline: true\n...\n',
      'offline: true\nexclude_paths:\n  - inventory.yaml\n...\n',
    ],
  ];
  for (const [title, text, after] of lists)
    it(`adds the inventory to exclude_paths and keeps comments: ${title}`, async () => {
      const system = await init({ '/fleet/.ansible-lint': text });
      expect(system.files.get('/fleet/.ansible-lint')).to.equal(after);
      const again = await runInit(system);
      expect(system.files.get('/fleet/.ansible-lint')).to.equal(after);
      expect(again.stdout).to.equal('');
    });

  for (const item of ['inventory.yaml', './inventory.yaml', '"inventory.yaml"'])
    it(`changes nothing if it is already excluded: ${item}`, async () => {
      const text = `exclude_paths: [ ${item} ]\n`;
      const system = await init({ '/fleet/.ansible-lint': text });
      expect(system.files.get('/fleet/.ansible-lint')).to.equal(text);
    });

  for (const name of [
    '.ansible-lint.yml',
    '.ansible-lint.yaml',
    '.config/ansible-lint.yml',
    '.config/ansible-lint.yaml',
  ])
    it(`finds ${name}, also in a parent folder, and uses a relative path`, async () => {
      const system = memorySystem(
        { '/fleet': { folder: true }, [`/fleet/${name}`]: 'offline: true\n' },
        home,
      );
      const { stdout, exitCode } = await runInit(system, { directory: 'net/prod' });
      expect(stdout).to.include(`added net/prod/inventory.yaml to exclude_paths in ${name}\n`);
      expect(exitCode).to.equal(0);
      expect(system.files.get(`/fleet/${name}`)).to.equal(
        'offline: true\nexclude_paths:\n  - net/prod/inventory.yaml\n',
      );
      expect((await runInit(system, { directory: 'net/prod' })).stdout).to.equal('');
    });

  it('does not search above the repository, and prints nothing without settings', async () => {
    const system = await init({
      '/.ansible-lint': 'offline: true\n',
      '/fleet/.git': { folder: true },
    });
    expect(system.files.get('/.ansible-lint')).to.equal('offline: true\n');
  });

  it('does not change settings next to an inventory of another kind', async () => {
    const system = await init({ '/fleet/inventory.yaml': 'all: {}\n', '/fleet/.ansible-lint': '' });
    expect(system.files.get('/fleet/.ansible-lint')).to.equal('');
  });

  for (const text of ['- a list\n', 'exclude_paths: all\n', 'a: [\n', 'a: 1\n---\nb: 2\n'])
    it(`prints what to add to settings in another form: ${JSON.stringify(text)}`, async () => {
      const system = memorySystem(
        { '/fleet': { folder: true }, '/fleet/.ansible-lint': text },
        home,
      );
      expect(await runInit(system)).to.deep.include({
        exitCode: 1,
        stderr:
          'inventory-script: `.ansible-lint` cannot be changed: `exclude_paths` is not a list; add to it: exclude_paths: [inventory.yaml]\n',
      });
      expect(system.files.get('/fleet/.ansible-lint')).to.equal(text);
    });
});

describe('the starter inventory', () => {
  /**
   * The starter inventory with its examples uncommented: the host range, `!append`, and the
   * service, which a tag assigns.
   */
  const uncommented = starterInventory
    .replace('  # - name: web[01:12]', '  - name: web[01:12]')
    .replace('  #   tags: [office]', '    tags: [office]')
    .replace('servers: [192.0.2.1] ', 'servers: !append [192.0.2.1] ')
    .replace('description: the rack in the office', 'services: {web: {}}')
    .replace('# ansible:\n#   variables', 'ansible:\n  variables')
    .replace(/^# services:[^]*/m, (part) => part.replaceAll(/^# /gm, ''));

  for (const [title, text, hosts] of [
    ['is valid as it is', starterInventory, 2],
    ['is valid with its examples uncommented', uncommented, 14],
  ] as const) {
    it(`${title}, without a warning`, () => {
      const { diagnostics, resolved } = validatePath(
        memorySystem({ '/fleet/inventory.yaml': text }),
        '/fleet/inventory.yaml',
      );
      expect(renderText(diagnostics, { colour: false, excerpts: false, limit: 50 })).to.equal('');
      expect(resolved.hosts).to.have.length(hosts);
    });
  }
});

describe('shellWord', () => {
  const words = [
    'plain',
    'a/b-c.d',
    'two words',
    "it's",
    '$HOME',
    '',
    '*',
    '日本',
    'a\nb',
    '"q"',
    '\\',
    '~',
    '#x',
    '!1',
  ];
  it('is read by a shell as the original text', () => {
    const { stdout } = spawnSync(
      '/bin/sh',
      ['-c', `printf '%s\\0' ${words.map(shellWord).join(' ')}`],
      { encoding: 'utf8' },
    );
    expect(stdout.split('\0').slice(0, -1)).to.deep.equal(words);
  });
});

import { expect } from 'chai';
import { locateInventory } from '../../src/cli/inventory/locate.js';
import { memorySystem, type MemoryEntry, type MemoryOptions } from '../support/memory-system.js';

interface Row {
  readonly title: string;
  readonly files: readonly string[];
  readonly extraFiles?: Record<string, MemoryEntry>;
  readonly file?: string;
  readonly env?: MemoryOptions['env'];
  readonly script?: string;
  readonly finds: string;
}

const global = '/usr/bin/inventory-script';
const project = '/opt/fleet/bin/inventory-script';
const allFiles = [
  '/fleet/inventory.yaml',
  '/usr/bin/inventory.yaml',
  '/opt/fleet/bin/inventory.yaml',
  '/srv/a.yaml',
  '/srv/b.yaml',
];
const linked = { [global]: { linkTo: project }, [project]: '#!/bin/sh' };

function locate(row: Omit<Row, 'finds' | 'title'>): ReturnType<typeof locateInventory> {
  const entries = Object.fromEntries(row.files.map((path) => [path, 'hosts: []\n']));
  const system = memorySystem(
    { '/fleet': { folder: true }, ...entries, ...row.extraFiles },
    { cwd: '/fleet', env: row.env ?? {} },
  );
  return locateInventory(system, {
    file: row.file,
    scriptPath: row.script ?? global,
    commandNames: ['validate', 'show'],
  });
}

describe('locateInventory', () => {
  const successes: Row[] = [
    {
      title: 'the file that is named',
      files: allFiles,
      extraFiles: linked,
      file: '/srv/a.yaml',
      env: { INVENTORY_SCRIPT_FILE: '/srv/b.yaml' },
      finds: '/srv/a.yaml',
    },
    {
      title: 'a file relative to the working directory',
      files: [...allFiles, '/fleet/sub/x'],
      file: 'sub/x',
      finds: '/fleet/sub/x',
    },
    {
      title: 'a file by an unnormalized path',
      files: allFiles,
      file: '../srv/./a.yaml',
      finds: '/srv/a.yaml',
    },
    {
      title: 'a symlink by its own path',
      files: allFiles,
      extraFiles: { '/fleet/l': { linkTo: '/srv/a.yaml' } },
      file: 'l',
      finds: '/fleet/l',
    },
    {
      title: 'the file that the environment names',
      files: allFiles,
      extraFiles: linked,
      env: { INVENTORY_SCRIPT_FILE: '../srv/b.yaml' },
      finds: '/srv/b.yaml',
    },
    {
      title: 'the inventory beside the symlink first, if the variable is empty',
      files: allFiles,
      extraFiles: linked,
      env: { INVENTORY_SCRIPT_FILE: '' },
      finds: '/usr/bin/inventory.yaml',
    },
    {
      title: 'the inventory beside the real file',
      files: allFiles.filter((each) => !each.startsWith('/usr')),
      extraFiles: linked,
      finds: '/opt/fleet/bin/inventory.yaml',
    },
    {
      title: 'not beside the real file in node_modules',
      files: ['/fleet/inventory.yml', '/usr/lib/node_modules/inventory-script/bin/inventory.yaml'],
      extraFiles: {
        [global]: { linkTo: '../lib/node_modules/inventory-script/bin/inventory-script' },
        '/usr/lib/node_modules/inventory-script/bin/inventory-script': '',
      },
      finds: '/fleet/inventory.yml',
    },
    {
      title: 'beside a script that was called in node_modules',
      files: ['/fleet/inventory.yml', '/p/node_modules/.bin/inventory.yaml'],
      script: '/p/node_modules/.bin/inventory-script',
      finds: '/p/node_modules/.bin/inventory.yaml',
    },
    {
      title: 'the working directory last',
      files: ['/fleet/inventory.yaml'],
      extraFiles: linked,
      finds: '/fleet/inventory.yaml',
    },
    {
      title: 'inventory.yml, too',
      files: ['/fleet/inventory.yml'],
      extraFiles: linked,
      finds: '/fleet/inventory.yml',
    },
    {
      title: 'the inventory in a folder',
      files: ['/srv/net/inventory.yml'],
      file: '/srv/net/',
      finds: '/srv/net/inventory.yml',
    },
    {
      title: 'the inventory in the folder that the environment names',
      files: ['/srv/net/inventory.yaml'],
      env: { INVENTORY_SCRIPT_FILE: '/srv/net' },
      finds: '/srv/net/inventory.yaml',
    },
    {
      title: 'the next candidate if inventory.yaml is a folder',
      files: ['/fleet/inventory.yaml/x', '/fleet/inventory.yml'],
      finds: '/fleet/inventory.yml',
    },
    {
      title: 'the next candidate after a dangling link',
      files: ['/fleet/inventory.yml'],
      extraFiles: { '/fleet/inventory.yaml': { linkTo: 'gone' } },
      finds: '/fleet/inventory.yml',
    },
    {
      title: 'an unreadable file, and leaves the error to the loader',
      files: [],
      extraFiles: { '/srv/x': { failure: 'forbidden' } },
      file: '/srv/x',
      finds: '/srv/x',
    },
    {
      title: 'a path that is not a file, and leaves the error to the loader',
      files: [],
      extraFiles: { '/srv/x': { failure: 'not-a-file' } },
      file: '/srv/x',
      finds: '/srv/x',
    },
  ];
  for (const { title, finds, ...row } of successes) {
    it(`finds ${title}`, () => {
      expect(locate(row)).to.deep.equal({ ok: true, value: finds });
    });
  }

  const errors: {
    title: string;
    row: Omit<Row, 'finds' | 'title'>;
    expectedMessage: string;
    location?: string;
    help?: string;
    code?: string;
  }[] = [
    {
      title: 'nothing, and lists the places',
      row: { files: [], extraFiles: linked },
      expectedMessage:
        'no inventory given, and no `inventory.yaml` or `inventory.yml` found in `/usr/bin` (next to the script), `/opt/fleet/bin` (next to the file that the script links to), `/fleet` (the working directory)',
      help: 'specify one with `-i FILE` or `INVENTORY_SCRIPT_FILE`, or create one with `inventory-script init`',
    },
    {
      title: 'nothing, and lists each place once',
      row: { files: [], script: '/fleet/inventory-script' },
      expectedMessage:
        'no inventory given, and no `inventory.yaml` or `inventory.yml` found in `/fleet` (next to the script)',
    },
    {
      title: 'no file of that name',
      row: { files: allFiles, file: 'x/lost.yaml' },
      expectedMessage: '`x/lost.yaml` does not exist',
    },
    {
      title: 'no file of that name, but a similar one',
      row: { files: ['/fleet/net/inventory.yaml'], file: 'net/inventory.yml' },
      expectedMessage: '`net/inventory.yml` does not exist',
      help: 'did you mean `net/inventory.yaml`?',
    },
    {
      title: 'no file, but a similar command',
      row: { files: [], file: 'validat' },
      expectedMessage: '`validat` does not exist',
      help: 'did you mean the command `validate`?',
    },
    {
      title: 'no file where the environment names one',
      row: { files: allFiles, env: { INVENTORY_SCRIPT_FILE: 'lost' } },
      expectedMessage: '`lost` (from `INVENTORY_SCRIPT_FILE`) does not exist',
    },
    {
      title: 'a file below a file',
      row: { files: ['/fleet/a'], file: 'a/b' },
      expectedMessage: '`a/b` does not exist',
    },
    {
      title: 'a folder without an inventory',
      row: { files: ['/fleet/net/x'], file: 'net' },
      expectedMessage: 'folder `net` does not contain `inventory.yaml` or `inventory.yml`',
      help: 'specify a file, or create an inventory with `inventory-script init net`',
    },
    {
      title: 'a folder without an inventory, but with some below it',
      row: {
        files: [
          '/fleet/net/a b/inventory.yml',
          '/fleet/net/staging/inventory.yaml',
          '/fleet/net/.old/inventory.yaml',
          '/fleet/net/eu/west/inventory.yaml',
          '/fleet/net/services/app.yaml',
        ],
        file: 'net',
      },
      expectedMessage: 'folder `net` does not contain `inventory.yaml` or `inventory.yml`',
      help: "specify one of these inventories: `-i 'net/a b'`, `-i net/staging`, `-i net/eu/west`, `-i net/services/app.yaml`",
    },
    {
      title: 'nothing, and names the inventories below the working directory',
      row: {
        files: [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `/fleet/site${String(n)}/inventory.yaml`),
        script: '/fleet/inventory-script',
      },
      expectedMessage:
        'no inventory given, and no `inventory.yaml` or `inventory.yml` found in `/fleet` (next to the script)',
      help: 'specify one of these inventories: `-i site1`, `-i site2`, `-i site3`, `-i site4`; --verbose lists 4 more',
    },
    {
      title: 'a folder with both file names',
      row: { files: ['/fleet/net/inventory.yaml', '/fleet/net/inventory.yml'], file: 'net' },
      expectedMessage: '`net` contains both `inventory.yaml` and `inventory.yml`',
      location: '/fleet/net/inventory.yaml',
      help: 'remove one of them, or specify the file',
      code: 'load/ambiguous-folder',
    },
    {
      title: 'both file names next to the script, even if another folder has only one',
      row: {
        files: ['/usr/bin/inventory.yaml', '/usr/bin/inventory.yml', '/fleet/inventory.yaml'],
      },
      expectedMessage: '`/usr/bin` contains both `inventory.yaml` and `inventory.yml`',
      location: '/usr/bin/inventory.yaml',
      code: 'load/ambiguous-folder',
    },
  ];
  for (const { title, row, expectedMessage, location, help, code } of errors) {
    it(`finds ${title}`, () => {
      const located = locate(row);
      if (located.ok) throw new Error(`found ${located.value}`);
      const { error } = located;
      expect(error.message).to.equal(expectedMessage);
      expect(error.code).to.equal(code ?? 'load/not-found');
      expect(error.span.source.path, 'a file that is not there has no place').to.equal(
        location ?? '',
      );
      if (help !== undefined) expect(error.help).to.equal(help);
    });
  }
});

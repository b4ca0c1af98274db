/** `validate --fix`: what it writes, what it leaves, and what it prints. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { applySuggestions } from '../../../src/inventory/fix/apply-suggestions.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { systemIn } from '../../support/golden.js';
import { memorySystem } from '../../support/memory-system.js';

const upstream = 'hosts: []\nexports: {vpc_id: {value: wbe}, db: {value: {port: 1}}}\n';
const usesUpstream = 'upstreams: {network: {source: network}}\n';

function fix(text: string): ReturnType<typeof applySuggestions> {
  const system = memorySystem({ '/inventory.yaml': text, '/network/inventory.yaml': upstream });
  return applySuggestions(system, ['/inventory.yaml']);
}

/** `«old→new»` marks each fix. */
const fixable = [
  'tags: {eu_west_web: {}}\nhosts: [{name: a, tags: [«EU-west-web→eu_west_web»]}]\n',
  `tags: {web: {}}\nhosts: [{name: a, tags: ['«wbe→web»']}, {name: b, tags: ["«Web→web»"]}] # wbe\n`,
  'tags: {"true": {}}\nhosts: [{name: a, tags: [«ture→"true"»]}]\n',
  '«tgas→tags»: {web: {«ordr→order»: «"1"→1»}}\r\nhosts: [{name: a, tags: «wbe→[web]»}]\r\n',
  'tags: {web: {}}\nhosts: [{name: a, tags: &t [«wbe→web»]}, {name: b, tags: *t}]\n',
  'hosts: []\nvars:\n  url: «{{ base }}/x→"{{ base }}/x"» # comment\n',
  `hosts: []\nvars:\n  a: «{{ b["c"] }}/x→'{{ b["c"] }}/x'»\n`,
  'hosts: []\nvars: {a: &base «1e3→"1e3"», b: *«bsae→base», c: «1e3→"1e3"»}\n',
  'hosts: [{name: a, transport: {type: ssh, «port:22→port: 22»}}]\n',
  'hosts: []\nvariables: {a: "list<«strng→string»>", b: «int→integer»}\n',
  'hosts: []\nansible: {compose: {a: "inventory_hostname | «uper→upper»"}}\n',
  'hosts: []\nservices: {a: {order: 1, binaries: {a: {type: «apt→deb», package: nginx}}}}\n',
  usesUpstream +
    'hosts: []\nvars: {a: "${«netwrok→network».«vcp_id→vpc_id»} ${network.db.«prot→port»}"}\n',
];

const unfixable = [
  ['tags: {test: {}}\nhosts: [{name: a, tags: [west]}]\n', 'uncertain'],
  ['tags: {web: {}}\nhosts: [{name: a, tags: [webs]}]\n', 'uncertain'],
  ['tags: {db12: {}}\nhosts: [{name: a, tags: [db21]}]\n', 'uncertain'],
  ['hosts: [{name: a}]\nvariables: {site: {enum: [test]}}\nvars: {site: west}\n', 'uncertain'],
  ['hosts: []\ntypes: {cost: integer}\nvariables: {a: cast}\n', 'uncertain'],
  ['hosts: []\nvars: {a: &test 1, b: *west}\n', 'uncertain'],
  [
    'hosts: [{name: gate}, {name: a, transport: {type: ssh, proxy_jump: {host: gale}}}]\n',
    'uncertain',
  ],
  [`${usesUpstream}hosts: []\nvars: {a: "\${network.db.post}"}\n`, 'uncertain'],
  ['tags: {cart: {}, card: {}}\nhosts: [{name: a, tags: [car]}]\n', 'ambiguous'],
  ['hosts: []\nvars: {a: yes}\n', 'ambiguous'],
  ['tags: {db1: {}}\nhosts: [{name: a, tags: [db2]}]\n', 'uncertain'],
  ['tags: {zone_a: {}}\nhosts: [{name: a, tags: [zone_b]}]\n', 'uncertain'],
  ['tags: {region_east: {}}\nhosts: [{name: a, tags: [region_west]}]\n', 'uncertain'],
  ['hosts: []\nvars: {a-b: 1}\n', 'uncertain'],
  ['hosts: [{name: a, vars: {}, vras: {}}]\n', 'new-error'],
  [
    'tags: {web: {vars: {x: 1}}, db: {vars: {x: 2}}}\nhosts: [{name: a, tags: [db, wbe]}]\n',
    'new-error',
  ],
] as const;

describe('applying suggestions', () => {
  for (const marked of fixable)
    it(`fixes ${JSON.stringify(marked)}`, () => {
      const side = (group: string): string => marked.replace(/«(.*?)→(.*?)»/g, group);
      const { files, after } = fix(side('$1'));
      expect(files.map((file) => file.after)).to.deep.equal([side('$2')]);
      expect(after[0]?.diagnostics.map(({ message }) => message)).to.deep.equal([]);
    });

  for (const [text, reason] of unfixable)
    it(`leaves ${JSON.stringify(text)}: ${reason}`, () => {
      const { files, skipped } = fix(text);
      expect(files).to.deep.equal([]);
      expect(skipped.map((each) => each.reason)).to.deep.equal([reason]);
    });

  it('replaces neither a reference nor the value in its upstream', () => {
    const { files, after } = fix(
      usesUpstream +
        'hosts: [{name: a}]\nvariables: {a: {enum: [web]}}\nvars: {a: "${network.vpc_id}"}\n',
    );
    expect(after[0]?.valid).to.equal(false);
    expect(files).to.deep.equal([]);
  });

  it('finds the safe fixes among many unsafe ones, and notices a tie among many names', () => {
    const many = (line: (index: number) => string): string =>
      Array.from({ length: 150 }, (_, index) => line(index)).join('');
    const { applied, skipped } = fix(
      `tags: {${many((index) => `t${index}: {}, `)}web: {}, cart: {}, card: {}}\nhosts:\n` +
        many((index) => `- {name: h${index}, vars: {}, vras: {}, tags: [wbe, car]}\n`),
    );
    expect(applied.map(({ suggestion }) => suggestion.replacement).join('')).to.equal(
      'web'.repeat(150),
    );
    expect(new Set(skipped.map(({ reason }) => reason))).to.have.keys('new-error', 'ambiguous');
  });
});

describe('validate --fix', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'validate-fix-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const write = (text: string, name = 'inventory.yaml'): void => {
    writeFileSync(join(folder, name), text);
  };
  const read = (name = 'inventory.yaml'): string => readFileSync(join(folder, name), 'utf8');
  const run = (...args: string[]): Promise<CommandOutput> =>
    runCommandLine(systemIn(folder), ['validate', '--fix', ...args]);

  it('writes the fixes, reports the rest, and fails while errors remain', async () => {
    write('\uFEFFtags: {web: {}, db1: {}}\nhosts: [{name: a, tags: [db2, wbe]}]\n');
    const { stdout, stderr, exitCode } = await run();
    expect(read()).to.equal(
      '\uFEFFtags: {web: {}, db1: {}}\nhosts: [{name: a, tags: [db2, web]}]\n',
    );
    expect(stdout.split('\n')).to.deep.equal([
      'inventory.yaml:2:31: replaced `wbe` with `web`',
      'inventory.yaml:2:26: not fixed: `db1` is only a guess',
      'applied 1 fix to 1 file',
      'inventory.yaml: 1 host, 2 tags, 0 services: NOT valid (1 error, 0 warnings)',
      '',
    ]);
    expect(stderr).to.include('unknown tag `db2`').and.not.include('wbe');
    expect(exitCode).to.equal(1);
  });

  it('prints a diff that Git can apply with --dry-run, and writes nothing', async () => {
    const text = `tgas: {web: {}}\n${'# comment\n'.repeat(9)}hosts:\n- {name: a, tags: [wbe]}\n\n- {name: b, tags: [wbe]}`;
    write(text);
    const { stdout } = await run('--dry-run');
    expect(read()).to.equal(text);
    expect(stdout.match(/^@@.*/gm)).to.deep.equal(['@@ -1,4 +1,4 @@', '@@ -9,6 +9,6 @@']);
    execFileSync('git', ['apply'], { cwd: folder, input: stdout });
    expect(read()).to.equal(text.replace('tgas', 'tags').replaceAll('wbe', 'web'));
  });

  for (const [feature, text, name] of [
    ['tabs', '#\ta\nhosts: []\ntgas: {} # a\tb\n', 'a.yaml'],
    ['CRLF', 'hosts: []\r\ntgas: {}\r\n# a\n# b', 'a.yaml'],
    ['a byte-order mark', '\ufefftgas: {}\nhosts: []\n', 'a.yaml'],
    ['invisible characters', '# a\u200bb\ntgas: {}\nhosts: []\n', 'a.yaml'],
    ['a space in its name', 'tgas: {}\nhosts: []\n', 'a b.yaml'],
    ['a tab in its name', 'tgas: {}\nhosts: []\n', 'a\tb.yaml'],
  ] as const)
    it(`prints an exact patch for a file with ${feature}`, async () => {
      write(text, name);
      const { stdout } = await run('--dry-run', '--no-color', name);
      execFileSync('git', ['apply', '--whitespace=nowarn'], { cwd: folder, input: stdout });
      expect(read(name)).to.equal(text.replace('tgas', 'tags'));
    });

  it('shows no secret, even if only a fix marks it as one', async () => {
    write(
      'hosts: []\nexports:\n  a: {sensitiv: true, value: hunter22}\n  b:\n    sensitive: true\n    vlaue: hunter33\nvars:\n  c: !vault |\n    $ANSIBLE_VAULT;1.1;AES256\n    6162636465\nansibel: {}\n',
    );
    for (const args of [['--dry-run'], []]) {
      const { stdout, stderr } = await run(...args);
      expect(stdout + stderr)
        .to.include('3 fixes')
        .and.not.match(/hunter|616263/);
    }
  });

  it('does not quote a sensitive value, because the fix would repeat it', async () => {
    write('hosts: []\nexports:\n  b:\n    sensitive: true\n    value: {{ x }}hunter33\n');
    const { stdout, stderr } = await run();
    expect(stdout).to.include('no fixes to apply');
    expect(stderr).to.include('put it in single quotes').and.not.include('hunter');
  });

  it('fixes a shared file once for several inventories', async () => {
    write('tags: {web: {ordr: 1}}\n', 'shared.yaml');
    for (const name of ['a.yaml', 'b.yaml']) write('include: [shared.yaml]\nhosts: []\n', name);
    expect(JSON.parse((await run('a.yaml', 'b.yaml', '--json')).stdout)).to.include({
      fixed: 1,
      errors: 0,
    });
    expect(read('shared.yaml')).to.equal('tags: {web: {order: 1}}\n');
  });

  it('does not break a neighbour that includes the same file', async () => {
    write('hosts: [{name: a, tags: [App]}]\n', 'shared.yaml');
    write('include: [shared.yaml]\ntags: {app: {}}\n');
    write('include: [shared.yaml]\ntags: {App: {}}\n', 'other.yaml');
    expect((await run()).stdout).to.include(
      'not fixed: with `app`, other.yaml would have a new error',
    );
    expect(read('shared.yaml')).to.include('[App]');
  });

  it('refuses to check only a part of the inventory', async () => {
    expect((await run('--tag', 'web')).exitCode).to.equal(2);
  });
});

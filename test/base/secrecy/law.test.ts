/**
 * The law of secrecy: whatever an inventory does with a secret, nothing that people see or that is
 * cached contains it.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { renderText } from '../../../src/base/diagnostics/render-text.js';
import { complete } from '../../../src/lsp/complete/complete.js';
import { hoverAt } from '../../../src/lsp/navigate/hover.js';
import { hintsIn } from '../../../src/lsp/navigate/outline.js';
import { createSession } from '../../../src/lsp/session/session.js';
import { validateApplied } from '../../../src/inventory/pipeline.js';
import { crashText } from '../../../src/base/secrecy/crash-text.js';
import { redacted } from '../../../src/base/secrecy/secrecy.js';
import { projectRoot } from '../../support/ansible.js';
import { filesOf, systemOf, createSandbox } from '../../support/cache/cached.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemorySystem } from '../../support/memory-system.js';
import { printed } from '../../support/inventory/secret-fleet.js';

/**
 * Secret values and keys contain `zq`. Vault text is a long run of hex-encoded hex digits. The secret `yqword` is
 * also a part of a public word, which may be shown whole, but not with a mask inside.
 */
const secret = /zq[kv]|(?:[36]\d){12}|(?<!ante)yqword|>post/i;

const login = '{user: string, key: {type: string, sensitive: true}}';

/** Declaration, value, and the steps to a secret string in it. */
const shapes = [
  ['type: string, sensitive: true', 'zqv', ''],
  ['type: list<string>, sensitive: true', ['zqv', '{{ zqv }}'], '[1]'],
  ['type: any, sensitive: true', { zqk: { zqk: 'zqv' }, key: 'zqv\nzqv' }, '.key'],
  [`type: ${login}`, { user: 'app', key: '{{ zqv }}' }, '.key'],
  ['type: list<Login>', [{ user: 'app', key: 'zqv' }], '[0].key'],
  [
    'type: {user: string, keys: {type: map<string>, sensitive: true}}',
    { user: 'app', keys: { zqk: 'zqv', key: 'zqv' } },
    '.keys.key',
  ],
  ['type: string, sensitive: true', 'yqword', ''],
] as const;

const values = [
  '"WHOLE"',
  '"PART"',
  '"a PART b"',
  '["WHOLE"]',
  '{key: "PART"}',
  '{user: me}',
  '!replace {a: "WHOLE"}',
  `!vault "${'36'.repeat(20)}"`,
];

/** Its error quotes a longer word that has the secret. */
const longerWord = 'ansible: {variables: anteyqwordpost}';

/** Further sections of the consumer; most are mistakes. */
const extras = [
  longerWord,
  'variables: {v: integer, w: {other: port}}',
  'variables: {v: {enum: [a]}, w: "map<boolean>"}',
  'ansible: {strict: true, compose: {c: "w.user ~ nope"}, keyed_groups: [{key: v}]}',
  'ansible: {variables: groups}',
  'exports: {again: {type: any, value: {a: "WHOLE"}}, wrong: {type: port, value: "PART"}}',
  'exports: {again: {type: any, value: "WHOLE"}}',
  'host_defaults: {transport: {type: plugin, connection: ssh, options: {ansible_host: "PART"}}}',
];

const scenarios = fc.record({
  lower: fc.constantFrom(...values),
  higher: fc.constantFrom(...values),
  order: fc.constantFrom(1, 2, 3, 4),
  extra: fc.constantFrom('', ...extras),
  shape: fc.constantFrom(...shapes),
  storage: fc.constantFrom('declared', 'misspelt', 'unencrypted', 'encrypted', 'marked later'),
});

type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

function upstreamText({ shape: [declaration, value], storage }: Scenario): string {
  const valueField = {
    declared: `, value: ${JSON.stringify(value)}`,
    misspelt: `, value: ${JSON.stringify(value)}, descripton: x`,
  };
  const rest = storage === 'declared' || storage === 'misspelt' ? valueField[storage] : '';
  return `hosts: []\ntypes: {Login: ${login}}\nexports: {x: {${declaration}${rest}}}\n`;
}

function consumerText({ lower, higher, order, extra, shape }: Scenario): string {
  return `upstreams: {net: {source: ../net}}
tags: {a: {order: 1, vars: {v: ${lower}}}, b: {order: ${order}, vars: {v: ${higher}, w: "WHOLE"}}}
hosts: [{name: "web[1:2]", tags: [a, b]}]
${extra}
`
    .replaceAll('WHOLE', '${net.x}')
    .replaceAll('PART', `\${net.x${shape[2]}}`);
}

async function fleetOf(scenario: Scenario): Promise<MemorySystem> {
  const { storage, shape } = scenario;
  const upstream = upstreamText(scenario);
  const system = memorySystem(
    {
      '/fleet/net/inventory.yaml':
        storage === 'marked later' ? upstream.replaceAll('true', 'false') : upstream,
      '/fleet/web/inventory.yaml': consumerText(scenario),
      '/fleet/old/inventory.yaml':
        'hosts: [{name: web1, vars: {v: {key: 1}, w: [1]}}]\nexports: {x: {value: 1}}\n',
      '/fleet/values.json': JSON.stringify(upstream.includes('value:') ? {} : { x: shape[1] }),
      '/fleet/password': 'zqv-password',
    },
    { cwd: '/fleet' },
  );
  const flag = storage === 'encrypted' ? '--vault-id=password' : '--allow-sensitive';
  const { exitCode, text } = await printed(
    system,
    '-i',
    'net',
    'apply',
    '--set-file',
    'values.json',
    flag,
  );
  expect(exitCode, text).to.equal(storage === 'misspelt' ? 1 : 0);
  if (storage !== 'marked later') expect(text).to.not.match(secret);
  (system.files as Map<string, string>).set('/fleet/net/inventory.yaml', upstream);
  return system;
}

const onBoth = [
  'validate --format sarif',
  'validate --fix --dry-run',
  'lint --json',
  'report -o -',
  'exports --declared',
  'apply --dry-run --json --vault-id password',
];
const commandLines = [
  ...[
    ...onBoth,
    'exports',
    'exports --json',
    'state show',
    'state history',
    'explain --at net/inventory.yaml:3',
  ].map((line) => `-i net ${line}`),
  ...[
    ...onBoth,
    'show',
    'show --format text',
    'explain web1 v',
    'explain web1 --json',
    'explain web1 --against web2 -v',
    'explain web1 --against localhost -v',
    'explain web1 v --against web2 --json',
    'explain --at web/inventory.yaml:2',
    'explain --group a',
    'explain --group b --json',
    'graph --vars',
    'get web1 v',
    'get web1 w --json',
    'hosts --json --vars',
    'hosts --columns vars.v,vars.w.key',
    'hosts --format ssh-config',
    'hosts --where undef(w)',
  ].map((line) => `-i web ${line}`),
  ...[
    'explain v',
    'explain v.key --verbose',
    'explain w --json',
    'explain web1',
    'explain web1 v --json',
    'explain --group a',
    'hosts --json --vars',
    'hosts --columns vars.v,vars.w.key',
    'hosts --format ssh-config',
    'hosts --format hosts-file',
    'hosts --format prometheus',
    'hosts --where undef(w)',
  ].map((line) => `${line} -r -i old -i net -i web`),
  'diff old web',
  'diff old web --tasks --fail-on warning',
  'diff old net --json',
];

/** Messages with excerpts, as a terminal gets them, and the answers of the editor at every word. */
async function otherOutputs(system: MemorySystem, path: string): Promise<string> {
  const { diagnostics } = await validateApplied(system, path);
  const outputs: unknown[] = [
    renderText(diagnostics, { excerpts: true, colour: false, width: 500, limit: 100 }),
  ];
  const text = system.files.get(path) as string;
  const session = createSession(system, { folders: ['/fleet'] });
  session.put(path, text);
  session.update();
  const located = session.locate(path)[0] ?? expect.fail('the file belongs to no inventory');
  const analyses = session.analyses();
  outputs.push(hintsIn(located, 0, text.length));
  for (const { index } of text.matchAll(/\b(?!zq)[a-z]/g))
    outputs.push(hoverAt(located, index, analyses)?.text);
  for (const { index } of text.matchAll(/(?<=[.{])/g))
    outputs.push(complete({ system, located, analyses }, text, index));
  return JSON.stringify(outputs, (key, value: unknown) => (key === 'source' ? undefined : value));
}

/** The inventories for which `--list` writes to the cache, which needs real files. */
async function cachedInventories({ files }: MemorySystem): Promise<string[]> {
  const texts = [...files].filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  const cached: string[] = [];
  for (const name of ['web', 'old']) {
    const disk = createSandbox(Object.fromEntries(texts));
    await runCommandLine(systemOf(disk), ['-i', `fleet/${name}`, '--list']);
    if (filesOf(disk).length > 0) cached.push(name);
  }
  return cached;
}

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
}

describe('secrecy', () => {
  it('holds in every command, report, editor response and cache entry', async () => {
    const leaks = (text: string): string | undefined =>
      secret.test(text)
        ? new RegExp(`.{0,150}(?:${secret.source}).{0,40}`, 'i').exec(text)?.[0]
        : undefined;
    const law = fc.asyncProperty(scenarios, async (scenario) => {
      const system = await fleetOf(scenario);
      for (const line of commandLines) {
        const { text } = await printed(system, ...line.split(' '));
        expect(text, line).to.not.contain('--help)');
        if (line.startsWith('explain v -r')) expect(text).to.match(/^ {2}web.inventory.yaml /m);
        // `get` prints the vault text that it is asked for.
        expect(leaks(line.includes(' get ') ? text.replace(/\d/g, '') : text), line).to.equal(
          undefined,
        );
      }
      for (const name of ['net', 'web'])
        expect(leaks(await otherOutputs(system, `/fleet/${name}/inventory.yaml`)), name).to.equal(
          undefined,
        );
      expect(await cachedInventories(system)).to.deep.equal(['old']);
    });
    await fc.assert(law, {
      numRuns: Number(process.env.SECRECY_RUNS ?? 8),
      examples: [
        [
          {
            lower: values[0] ?? '',
            higher: '1',
            order: 2,
            extra: '',
            shape: shapes[4],
            storage: 'misspelt',
          },
        ],
        [
          {
            lower: '1',
            higher: '1',
            order: 2,
            extra: longerWord,
            shape: shapes[6],
            storage: 'unencrypted',
          },
        ],
      ],
      endOnFailure: true,
    });
  });

  it('holds in a crash report, which still shows where the crash happened', () => {
    const crashes = [
      () => BigInt('zqv'),
      () => JSON.parse('zqv') as unknown,
      () => BigInt('x\n    at zqv'),
    ];
    for (const crash of crashes)
      expect(crash)
        .to.throw()
        .that.satisfies((error: unknown) => {
          expect(crashText(error, {})).to.contain('law.test.ts').and.not.match(secret);
          return secret.test(crashText(error, { INVENTORY_SCRIPT_DEBUG: '1' }));
        });
  });

  it("is handled in one module: no other writes the placeholder or tests a node's sensitive flag", () => {
    const folders = ['src', 'packages/jinja/src', 'packages/report-page/src'];
    const deciding = folders
      .flatMap((folder) => filesBelow(join(projectRoot, folder)))
      .filter((path) => /(?<!\.generated(?:\.d)?)\.tsx?$/.test(path))
      .filter((path) => {
        const code = readFileSync(path, 'utf8').replace(/\/\*\*[^]*?\*\//g, '');
        return code.includes(redacted) || /\b(?:node|value)\.sensitive [!=]==/.test(code);
      });
    expect(deciding.map((path) => relative(projectRoot, path))).to.deep.equal([
      'src/base/secrecy/secrecy.ts',
    ]);
  });
});

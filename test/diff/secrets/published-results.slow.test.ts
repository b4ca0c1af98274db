/** Text and Markdown hide the results that read a variable which a template uses as a secret; JSON has whole results, up to a limit. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

type Vars = Readonly<Record<string, unknown>>;

/** Compares two inventories that differ in `region`, and in what `added` has. */
async function diff(vars: Vars, flags: readonly string[] = [], added: Vars = {}): Promise<string> {
  const inventory = (own: Vars): string =>
    JSON.stringify({
      vars: { code: 'Tq7s3cr', port: 80, ...vars, ...own },
      hosts: [{ name: 'web1' }, { name: 'db1', vars: { own_code: 'Tq7s3cr' } }],
    });
  const files = {
    '/fleet/old.yaml': inventory({ region: 'north' }),
    '/fleet/new.yaml': inventory({ region: 'south', ...added }),
    '/fleet/site.yml': '- {hosts: all, roles: [app]}',
    '/fleet/roles/app/tasks/main.yml': '- command: "run {{ role_code }} {{ code }} {{ region }}"',
    '/fleet/roles/app/defaults/main.yml': 'role_code: Tq7s3cr',
    '/fleet/roles/app/templates/keys.j2': ['code', 'own_code', 'role_code', 'db.id']
      .map((name) => `PrivateKey = {{ ${name} }}\n`)
      .join(''),
  };
  const args = ['diff', 'old.yaml', 'new.yaml', ...flags];
  const { exitCode, stdout, stderr } = await runCommandLine(
    memorySystem(files, { cwd: '/fleet' }),
    args,
  );
  expect({ exitCode, stderr }).to.deep.equal({ exitCode: 1, stderr: '' });
  expect(stdout).to.not.include('Not known');
  return stdout;
}

const credential = /s3cr|rc3s/i;
const notShown = 'x  different value (not shown)';

describe('a result in the text of diff', () => {
  const rows: readonly (readonly [x: unknown, shown: string, others?: Vars, added?: Vars])[] = [
    ['{{ inventory_hostname }}:{{ port }} {{ region | upper }}', '"web1:80 SOUTH"'],
    ['{{ zone }} {{ region }}', '"eu north" → "eu south"', { zone: 'eu' }],
    [['-k', '{{ region }}', 1], '["-k", "south", 1]'],
    ['-k {{ code }} {{ region }}', notShown],
    ['{{ code | reverse ~ region }}', notShown],
    ['run {{ args }}', notShown, { args: '{{ code }} {{ region }}' }],
    [['-k', '{{ code }}', '{{ region }}'], notShown],
    ['{{ db.values() | join }}', notShown, { db: { id: 's3cr', at: '{{ region }}' } }],
    ['{{ hostvars.db1.own_code }} {{ hostvars.db1.region }}', notShown],
    ['{{ vars["co" ~ "de"] }} {{ region }}', notShown],
    ['{{ code if region == "south" else omit }}', '(omitted) → <redacted>'],
    ['{{ port }}', '80 → <redacted>', {}, { x: '{{ code }}' }],
    ['{{ {}[code ~ region] }}', 'may change (not known: a variable or key is not defined)'],
    ['{{ {}["a" ~ region] }}', 'asouth'],
    ['{{ vars[code] | default(1) }} {{ region }}', 'assumes that <redacted> is not defined'],
    ['{{ ntp | join(",") }}', '"a,b" → "a,c"', { ntp: ['a', 'b'] }, { ntp: ['a', 'c'] }],
    ['db://app:s3cr@{{ region }}', '"db://app:<redacted>@south"'],
    ['password = s3cr\nat = {{ region }}', '"password = <redacted>\\nat = south"'],
    ['{{ url | reverse }}', notShown, { url: 'db://a:s3cr@a' }, { url: 'db://a:s3cr@b' }],
    ['{{ db_password > "m" and region == "south" }}', notShown, { db_password: 's3cr' }],
    ['{{ api_token }}', notShown, { api_token: 's3cr{{ code }}{{ region }}' }],
  ];
  for (const [x, shown, others, added] of rows)
    it(`of ${JSON.stringify(x)} is ${shown}`, async () => {
      for (const flags of [[], ['--markdown']])
        expect(await diff({ x, ...others }, flags, added))
          .to.include(shown)
          .and.not.match(credential);
    });

  it('keeps such variables of a play and of the inventory as they are written', async () => {
    expect(await diff({}, ['--tasks']))
      .to.include('run {{ role_code }} {{ code }} south')
      .and.not.match(credential);
  });
});

describe('a result in the JSON of diff', () => {
  it('is whole', async () => {
    expect(await diff({ x: '{{ code }} {{ region }}' }, ['--json'])).to.include(
      '"old": {"value": "Tq7s3cr north"}, "new": {"value": "Tq7s3cr south"}',
    );
  });

  it('is omitted past the limit, even if it was evaluated once for all hosts', async () => {
    const inventory = (large: string): string =>
      JSON.stringify({
        vars: { large, small: '{{ large[:4] }}' },
        hosts: [{ name: 'web[1:100]' }],
      });
    const files = {
      '/old.yaml': inventory("{{ 'x' * 900000 }}"),
      '/new.yaml': inventory('{{ inventory_hostname }}'),
    };
    const args = ['diff', '/old.yaml', '/new.yaml', '--json'];
    const { exitCode, stdout } = await runCommandLine(memorySystem(files), args);
    type Result = Record<'old' | 'new', Vars> & { host_count: number };
    const { changes } = JSON.parse(stdout) as { changes: { derived: { results: Result[] }[] }[] };
    const [large = [], small = []] = changes[0]?.derived.map(({ results }) => results) ?? [];
    expect(exitCode).to.equal(1);
    expect(stdout.length).to.be.below(51_000_000);
    expect(large[0]?.new).to.deep.equal({ value: 'web1' });
    expect(large.at(-1)?.old).to.include({ too_large: true }).and.have.property('unknown');
    expect(large.reduce((sum, result) => sum + result.host_count, 0)).to.equal(100);
    expect(small.every((result) => 'value' in result.new)).to.equal(true);
  });
});

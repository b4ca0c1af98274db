/** No format of `diff` shows a variable that the change encrypts or decrypts, wherever it moves it. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const vault = '!vault "6162"';
const otherVault = '!vault "6364"';
const upstream = 'hosts: []\nexports: {token: {type: string, sensitive: true}, id: {type: string}}';

async function diffText(old: string, current: string, ...flags: string[]): Promise<string> {
  const files = { '/fleet/a.yaml': old, '/fleet/b.yaml': current };
  const system = memorySystem(
    { ...files, '/fleet/net/inventory.yaml': upstream },
    { cwd: '/fleet' },
  );
  const result = await runCommandLine(system, ['diff', './a.yaml', './b.yaml', ...flags]);
  expect(result.exitCode, result.stderr).to.equal(1);
  return result.stdout + result.stderr;
}

const withVars = (vars: string, rest = ''): string =>
  `hosts: [{name: a}]\nvars: {${vars}}\n${rest}`;
const withService = (components: string, vars = ''): string =>
  withVars(vars, `services: {s: {order: 1, ${components}}}`);
const config = (name: string, inline: string, sensitive = false): string =>
  `configs: {${name}: {path: /c, sensitive: ${sensitive}, template: {inline: "${inline}"}}}`;
const plain = withVars('pass: hunter2');
const net = 'upstreams: {net: {source: net}}';

describe('diff hides the plain text of a secret', () => {
  const tags = `tags: {t: {vars: {pass: hunter2}}, u: {vars: {pass: ${vault}}}}`;
  const compose = 'ansible: {compose: {upper: pass | upper}}';
  const fallback = `ansible: {compose: {login: "pass | default('none')"}}`;
  const rows: Record<string, readonly [plain: string, encrypted: string]> = {
    'that is renamed': [plain, withVars(`vault_pass: ${vault}`)],
    'that is a number': [withVars('pin: 271828'), withVars(`code: ${vault}`)],
    'that a template now reads': [plain, withVars(`pass: "{{ p }}", p: ${vault}`)],
    'that both sides define': [
      withVars(`pass: hunter2, q: "{{ p }}", p: ${vault}`),
      withVars(`pass: "{{ q }}", q: "{{ p }}", p: ${vault}`),
    ],
    'that is kept outside the inventory': [plain, withVars('pass: "{{ vault_pass }}"')],
    'that replaces a placeholder': [withVars('pass: hunter2, p: todo'), withVars(`p: ${vault}`)],
    'that is removed from a host, which then gets a default': [
      'hosts: [{name: a, vars: {pass: hunter2}}]\nvars: {pass: none}',
      withVars(`pass: none, p: ${vault}`),
    ],
    'in a composed variable that falls back to a default': [
      withVars('pass: hunter2', fallback),
      withVars(`p: ${vault}`, fallback),
    ],
    'in a result that another edit changes too': [
      withVars(`zone: a, url: "{{ zone }}{{ word | reverse }}", word: 2retnuh`),
      withVars(`zone: b, url: "{{ zone }}{{ word | default('') }}", p: ${vault}`),
    ],
    'that is a copy of an encrypted value': [
      withVars(`p: ${vault}, pass: hunter2`),
      withVars(`p: ${vault}, q: ${vault}`),
    ],
    'while another one is removed': [
      withVars(`p: ${otherVault}, pass: hunter2`),
      withVars(`q: ${vault}`),
    ],
    'that moves in a map': [withVars('db: {a: [hunter2]}'), withVars(`db: {b: {c: ${vault}}}`)],
    'that moves to a tag without hosts': [plain, withVars('', `tags: {t: {vars: {p: ${vault}}}}`)],
    'that moves to a new host': [plain, `hosts: [{name: a}, {name: b, vars: {pass: ${vault}}}]`],
    'that moves to a transport': [
      plain,
      `hosts: [{name: a, transport: {type: plugin, connection: winrm, options: {ansible_password: ${vault}}}}]`,
    ],
    'that moves to an upstream': [plain, withVars('p: "${net.token}"', net)],
    'that moves to a secret source': [
      plain,
      withVars('', 'secret_sources: {default: {type: yaml, file: s.yaml}}'),
    ],
    'in a renamed export': [
      withVars('', 'exports: {a: {value: hunter2}}'),
      withVars('', 'exports: {b: {type: string, sensitive: true}}'),
    ],
    'in a template of a service': [
      withService(config('c', 'pass=hunter2')),
      withService(config('c', 'pass={{ p }}'), `p: ${vault}`),
    ],
    'in a renamed file of a service': [
      withService(config('c', 'hunter2')),
      withService(config('d', 'hunter2', true)),
    ],
    'in a composed variable': [
      withVars('pass: hunter2', compose),
      withVars(`p: ${vault}`, compose),
    ],
    'in a composed variable of a host that changes its tag': [
      `hosts: [{name: a, tags: [t]}]\n${tags}\n${compose}`,
      `hosts: [{name: a, tags: [u]}]\n${tags}`,
    ],
    'next to an unknown value': [
      withVars('l: [hunter2, "${net.id}"]', net),
      withVars(`l: [${vault}, "\${net.id}"]`, net),
    ],
  };
  for (const section of [
    'keyed_groups: [{key: pass}]',
    'keyed_groups: [{key: pass, parent_group: parent}]',
    'keyed_groups: [{key: inventory_hostname, parent_group: "p_{{ pass }}"}]',
    `groups: {weak: "pass == 'hunter2'"}`,
  ]) {
    const hosts = (vars: string): string =>
      `hosts: [{name: a, vars: {${vars}}}, {name: b, vars: {pass: hunter2}}]\nansible: {${section}}`;
    rows[`in ${section}`] = [
      withVars('pass: hunter2', `ansible: {${section}}`),
      withVars(`p: ${vault}`, `ansible: {${section}}`),
    ];
    rows[`in ${section} if another host keeps it`] = [hosts('pass: hunter2'), hosts(`p: ${vault}`)];
  }
  for (const [title, [before, after]] of Object.entries(rows))
    it(title, async () => {
      for (const flags of [[], ['--json'], ['--markdown']])
        for (const text of [
          await diffText(before, after, ...flags),
          await diffText(after, before, ...flags),
        ])
          expect(text).to.not.match(/hunter|271828/i);
    });

  it('in a sensitive unit file or override', async () => {
    const withProcess = (text: string): string => {
      const file = `{sensitive: true, template: {inline: ${text}}}`;
      const files = `unit_file: ${file}, overrides: {o.conf: ${file}}`;
      return withService(`processes: {p: {type: systemd, unit: p.service, ${files}}}`);
    };
    for (const before of [withProcess('hunter1'), withService(config('c', 'x'))])
      expect(await diffText(before, withProcess('hunter2'), '--json')).to.not.include('hunter');
  });
});

describe('diff next to secrets', () => {
  for (const [title, before, after] of [
    ['stays', `p: ${vault}`, `p: ${vault}`],
    ['gets a new value', `p: ${vault}`, `p: ${otherVault}`],
    ['is only renamed', `p: ${vault}`, `q: ${vault}`],
    ['is read by an edited template', 'p: "a{{ vault_p }}"', 'p: "b{{ vault_p }}"'],
    ['is not read by a new template', `p: ${vault}`, `p: ${vault}, q: "{{ ntp }}"`],
  ])
    it(`shows both sides if a secret ${title}`, async () => {
      expect(await diffText(withVars(`ntp: a, ${before}`), withVars(`dns: b, ${after}`)))
        .to.include('"a"')
        .and.include('"b"')
        .and.not.include('hidden');
    });

  it('shows ordinary edits and the side with the secret, and explains what it hides', async () => {
    const [before, after] = [
      withVars('ntp: a, port: 8080, dns: [a], tls: false, pass: hunter2'),
      withVars(`ntp: b, port: 80, dns: [b], tls: true, user: admin, p: ${vault}`),
    ];
    const added = await diffText(before, after);
    for (const text of ['"a" → "b"', '8080 → 80', '["a"] → ["b"]', 'false → true', '"admin"'])
      expect(added).to.include(text);
    expect(added).to.include('Some old values are hidden because they may be the plain text');
    expect(await diffText(after, before, '--markdown'))
      .to.include('"b" → "a"')
      .and.include('Some new values are hidden because they may be the plain text');
  });

  it('shows both sides if a new host gets a secret from `host_defaults`', async () => {
    const options = `options: {ansible_password: ${vault}}`;
    const defaults = `host_defaults: {transport: {type: plugin, connection: winrm, ${options}}}`;
    expect(
      await diffText(
        withVars('ntp: a', defaults),
        `hosts: [{name: b}, {name: a}]\nvars: {dns: b}\n${defaults}`,
      ),
    ).to.include('"a"');
  });

  it('has no note if there is nothing to hide', async () => {
    expect(await diffText(withVars(''), withVars(`p: ${vault}, q: 1`))).to.not.include('hidden');
  });
});

/** `diff` of two files or folders: formats, redaction, consumers of exports, and subtle changes. */
import { expect } from 'chai';
import { maxMarkdownLength, renderMarkdown } from '../../src/diff/output/render-markdown.js';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { withoutSides } from '../support/diff/diff-edits.js';
import { reviewOf, diffOf, linesOf } from '../support/diff/diff-sides.js';
import { memorySystem, type MemoryEntry } from '../support/memory-system.js';
import { composePage } from '../../src/diff/output/compose-page.js';

function run(
  files: Readonly<Record<string, MemoryEntry>>,
  ...args: string[]
): Promise<CommandOutput> {
  return runCommandLine(memorySystem(files, { cwd: '/fleet' }), ['diff', ...args]);
}

/** The lines of a diff, without titles. */
function diffLines(old: string, current: string): readonly string[] {
  return linesOf(diffOf(old, current)).filter((line) => /^[-+~@]/.test(line));
}

const hosts = (count: number): string => `hosts: [{name: 'web[1:${count}]', tags: [web]}]\n`;

it('diff finds no differences of values between `variables: hosts` and `variables: groups`', () => {
  const text = `tags: {web: {vars: {x: {y: 1}, z: [2]}}}\n${hosts(3)}`;
  expect(diffLines(text, `${text}ansible: {variables: groups}\n`)).to.deep.equal([]);
});

describe('diff of two files or folders', () => {
  const files = {
    '/fleet/a/inventory.yaml': `tags: {web: {vars: {x: 1}}}\n${hosts(2)}`,
    '/fleet/b/inventory.yml': `tags: {web: {vars: {x: "1"}}}\n${hosts(2)}`,
    '/fleet/c/inventory.yaml': 'hosts: []\n',
    '/fleet/c/inventory.yml': 'hosts: []\n',
    '/fleet/d/x.txt': '',
  };

  it('does not need git, and exits with 1 if something changed', async () => {
    expect(await run(files, 'a', 'b/inventory.yml')).to.deep.equal({
      exitCode: 1,
      stdout:
        '1 variable changes on 2 of 2 hosts (web[1:2]).\n\n~ variable x  1 → "1"  b/inventory.yml:1\n\nCompared a/inventory.yaml with b/inventory.yml.\n',
      stderr: '',
    });
  });

  it('exits with 0 if nothing changed', async () => {
    const nothing = { exitCode: 0, stderr: '' };
    expect(await run(files, 'a', 'a/inventory.yaml')).to.deep.equal({
      ...nothing,
      stdout: 'no differences\nCompared a/inventory.yaml with a/inventory.yaml.\n',
    });
    expect(await run(files, 'a', 'a', '--markdown')).to.deep.equal({
      ...nothing,
      stdout: '**no differences**\n\nCompared `a/inventory.yaml` with `a/inventory.yaml`.\n',
    });
    expect(JSON.parse((await run(files, 'a', 'a', '--json')).stdout)).to.include({
      format: 1,
      equal: true,
    });
  });

  it('colors the signs, and makes the changed value bright', async () => {
    const { stdout } = await run(files, 'a', 'b', '--color');
    expect(stdout).to.contain('\u001b[33m~\u001b[39m variable x  \u001b[1m1 → "1"\u001b[22m');
  });

  it('reports that there is no inventory, or that there are two', async () => {
    const ambiguous = await run(files, 'a', 'c');
    expect(ambiguous).to.include({ exitCode: 2, stdout: '' });
    expect(ambiguous.stderr).to.match(
      /`c` contains both `inventory\.yaml` and `inventory\.yml` .*remove one of them, or specify the file/,
    );
    const neither =
      'error: folder `d` does not contain `inventory.yaml` or `inventory.yml` (specify a file, or create an inventory with `inventory-script init d`) [load/not-found]\n';
    expect(await run(files, 'a', 'd')).to.deep.equal({ exitCode: 2, stdout: '', stderr: neither });
    expect((await run(files, './e', 'd')).stderr).to.equal(
      `error: \`./e\` does not exist [load/not-found]\n${neither}`,
    );
  });
});

describe('diff', () => {
  const old =
    'tags: {web: {order: 5, vars: {n: 12345678901234567890123, gone: 1.0}}}\nhosts: [{name: web1, tags: [web]}, {name: web2, tags: [web]}, {name: db1}]\n';
  const current =
    'tags: {web: {order: 5, vars: {n: 12345678901234567890124}}}\nhosts: [{name: web1, tags: [web]}, {name: web2, tags: [web]}, {name: db2}]\n';

  it('--json writes exact numbers and locations, and each host list only once', async () => {
    const { stdout } = await run(
      { '/fleet/a.yaml': old, '/fleet/b.yaml': current },
      'a.yaml',
      'b.yaml',
      '--json',
    );
    expect(stdout).to.equal(`{
  "format": 1,
  "equal": false,
  "old": {"kind": "path", "name": "a.yaml", "path": "a.yaml", "exists": true},
  "new": {"kind": "path", "name": "b.yaml", "path": "b.yaml", "exists": true},
  "hosts": {"old": 3, "new": 3, "touched": 3},
  "changes": [
    {"subject": "host", "action": "added", "name": "db2", "new": {"place": {"file": "/fleet/b.yaml", "line": 2, "column": 70}}, "tags": [], "host_count": 1, "host_set": 0},
    {"subject": "host", "action": "removed", "name": "db1", "old": {"place": {"file": "/fleet/a.yaml", "line": 2, "column": 70}}, "tags": []},
    {"subject": "variable", "action": "removed", "name": "gone", "keys": ["gone"], "old": {"value": 1.0, "place": {"file": "/fleet/a.yaml", "line": 1, "column": 65}}, "cause": {"kind": "tag", "name": "web", "order": 5, "how": "silent"}, "host_count": 2, "host_set": 1},
    {"subject": "variable", "action": "changed", "name": "n", "keys": ["n"], "old": {"value": 12345678901234567890123, "place": {"file": "/fleet/a.yaml", "line": 1, "column": 34}}, "new": {"value": 12345678901234567890124, "place": {"file": "/fleet/b.yaml", "line": 1, "column": 34}}, "cause": {"kind": "tag", "name": "web", "order": 5, "how": "edited"}, "host_count": 2, "host_set": 1}
  ],
  "runs": [],
  "runs_complete": false,
  "assumptions": [],
  "not_compared": [],
  "host_sets": [
    ["db2"],
    ["web1", "web2"]
  ],
  "other_files": []
}
`);
  });

  it('--markdown puts all text into fences that are longer than any fence in it', async () => {
    const text = 'hosts: [{name: web1, vars: {a: "```\\n</details> @everyone <!-- | ````"}}]\n';
    const { stdout } = await run(
      { '/fleet/a`b.yaml': 'hosts: [{name: web1}]\n', '/fleet/b.yaml': text },
      'a`b.yaml',
      'b.yaml',
      '--markdown',
    );
    expect(stdout).to.equal(`**1 variable changes on 1 of 1 host (\`web1\`).**

\`\`\`\`\`diff
+ variable a  "\`\`\`\\n</details> @everyone <!-- | \`\`\`\`"  b.yaml:1
\`\`\`\`\`

Compared \`\`a\`b.yaml\`\` with \`b.yaml\`.
`);
  });

  it('--markdown is never longer than a comment may be, and counts omitted lines', () => {
    const many = (value: string): string =>
      `hosts:\n${Array.from({ length: 3000 }, (_, index) => `  - {name: h${index}, vars: {v${index}: ${value}}}\n`).join('')}`;
    const review = reviewOf(diffOf(many('1'), many('2')));
    for (const limit of [maxMarkdownLength, 5000, 1200]) {
      const text = renderMarkdown(composePage(review), { limit });
      expect(text.length).to.be.lessThanOrEqual(limit);
      const printedCount = [...text.matchAll(/^! variable v/gm)].length;
      expect(printedCount).to.be.greaterThan(limit / 100);
      expect(text).to.match(
        new RegExp(
          `\n {2}… ${3000 - printedCount} more lines\n[^]*\n… and ${3000 - printedCount} more lines, too many for a comment. To see all changes, run \`inventory-script diff\`\\.\n\nCompared .*\n$`,
        ),
      );
      expect([...text.matchAll(/<details/g)].length).to.equal(
        [...text.matchAll(/<\/details>/g)].length,
      );
    }
  });
});

it('diff --markdown shows part of every section, however long the others are', () => {
  const many = (from: number, value: string): string =>
    `tags:\n${Array.from({ length: 900 }, (_, index) => `  t${from + index}: {}\n`).join('')}vars:\n${Array.from({ length: 900 }, (_, index) => `  v${index}: ${value.repeat(90)}\n`).join('')}hosts: [{name: h}]\n`;
  const text = renderMarkdown(composePage(reviewOf(diffOf(many(0, 'a'), many(1000, 'b')))));
  expect(text.length).to.be.within(maxMarkdownLength - 1000, maxMarkdownLength);
  for (const [pattern, minCount] of [
    [/^[-+] tag t/gm, 300],
    [/^! variable v\d/gm, 100],
  ] as const)
    expect([...text.matchAll(pattern)].length).to.be.greaterThan(minCount);
});

describe('diff with secrets', () => {
  const side = (secret: string): Readonly<Record<string, string>> => ({
    [`/fleet/${secret}/network/inventory.yaml`]: `hosts: []\nexports: {token: {type: string, sensitive: true, value: ${secret}-token}}\n`,
    [`/fleet/${secret}/web/inventory.yaml`]: `upstreams: {network: {source: ../network}}
vars: {token: "\${network.token}", text: "x \${network.token}", list: ["\${network.token}"], vault: !vault "${secret}-vault", map: {deep: !vault "${secret}-deep"}}
exports: {mine: {type: string, value: "\${network.token}"}, own: {type: string, sensitive: true, value: ${secret}-own}}
hosts: [{name: web1, vars: {ansible_user: "\${network.token}"}}]
`,
  });

  for (const form of ['--no-color', '--json', '--markdown']) {
    it(`hides vault text, sensitive values and everything derived from them, with ${form}`, async () => {
      const { exitCode, stdout, stderr } = await run(
        { ...side('alpha'), ...side('omega') },
        'alpha/web',
        'omega/web',
        form,
      );
      expect({ exitCode, stderr }).to.deep.equal({ exitCode: 1, stderr: '' });
      expect(stdout).to.not.include('Not known');
      expect(stdout.replaceAll(/(?:alpha|omega)\/(?:web|network)/g, '')).to.not.match(
        /alpha|omega/,
      );
      for (const name of [
        'text',
        'list',
        'vault',
        'map.deep',
        'ansible_user',
        'mine',
        'own',
        'network.token',
      ])
        expect(stdout, name).to.contain(name);
    });
  }

  it('hides the text of a config that is sensitive on either side', () => {
    const service = (configs: string): string =>
      `services: {app: {order: 1, configs: {x: {path: /x, template: {inline: x}}, ${configs}}}}\nhosts: []\n`;
    const old = service(
      'a: {path: /a, sensitive: true, template: {inline: alpha}}, b: {path: /b, sensitive: true, template: {inline: alpha}}, c: {path: /c, template: {inline: seen}}',
    );
    const current = service(
      'a: {path: /a, sensitive: true, template: {inline: omega}}, b: {path: /b, template: {inline: omega}}, d: {path: /d, sensitive: true, template: {inline: omega}}',
    );
    const lines = diffLines(old, current).join('\n');
    expect(lines).to.not.match(/alpha|omega|seen/);
    expect(lines)
      .to.contain('configs.a.template.inline  different value (not shown)')
      .and.to.contain('configs.b.template.inline  different value');
    expect(diffLines(old, old.replace(' c: ', ' e: ')).join()).to.contain('"inline": "seen"');
    expect(lines).to.match(/\+ service app configs\.d {2}.*"inline": "<redacted>"/);
  });

  it('reports no change if the hidden values are the same', async () => {
    expect((await run(side('alpha'), 'alpha/web', 'alpha/web')).exitCode).to.equal(0);
  });
});

describe('diff of exports', () => {
  const network = (exports: string): string => `hosts: []\nexports: ${exports}\n`;
  const files = {
    '/fleet/old/inventory.yaml': network(
      '{id: {type: string}, port: {value: 1}, same: {value: 1}}',
    ),
    '/fleet/network/inventory.yaml': network('{port: {value: x}, same: {value: 1}}'),
    '/fleet/web/inventory.yaml':
      'upstreams: {net: {source: ../network}, other: {source: ../old}}\nvars: {a: "${net.id}", b: "x ${net.id} ${net.port}", c: "${other.id}", d: "${net.same}"}\nhosts: []\n',
    '/fleet/lab/deep/lab.yaml':
      'upstreams: {n: {source: ../../network/.}}\nhosts: [{name: lab1, transport: {type: ssh, port: "${n.port}"}}]\n',
    '/fleet/lab/.hidden/inventory.yaml':
      'upstreams: {n: {source: ../../network}}\nvars: {a: "${n.id}"}\nhosts: []\n',
    '/fleet/lab/broken.yaml': 'upstreams: {n: {source: ../network}\n',
  };

  it('lists each reference to an export that was changed or removed', async () => {
    const { stdout } = await run(files, 'old', 'network', '--consumers', 'web,lab');
    expect(withoutSides(stdout.slice(stdout.indexOf('Exports')))).to.equal(`Exports
- export id  string  old/inventory.yaml:2:11
    used as net.id  web/inventory.yaml:2:12
    used as net.id  web/inventory.yaml:2:30
~ export port type  integer → string  old/inventory.yaml:2:31 → network/inventory.yaml:2:11
    used as n.port  lab/deep/lab.yaml:2:52
    used as net.port  web/inventory.yaml:2:40
~ export port value  1 → "x"  old/inventory.yaml:2:45 → network/inventory.yaml:2:25
    used as n.port  lab/deep/lab.yaml:2:52
    used as net.port  web/inventory.yaml:2:40
`);
  });

  it('reports that there are no references, if it searched for them', async () => {
    expect((await run(files, 'old', 'network', '--consumers', 'old')).stdout).to.contain(
      '- export id  string  old/inventory.yaml:2:11\n    no inventory uses it\n',
    );
    expect((await run(files, 'old', 'network')).stdout).to.not.contain('used');
  });
});

it('diff reports a changed value that still waits for the same reference', async () => {
  const text = (url: string): string =>
    `upstreams: {net: {source: ../net}}\nhosts: [{name: web1, vars: {url: "${url}"}}]\n`;
  const files = {
    '/fleet/a/inventory.yaml': text('http://${net.id}/'),
    '/fleet/b/inventory.yaml': text('https://${net.id}/'),
    '/fleet/net/inventory.yaml': 'hosts: []\nexports: {id: {type: string}}\n',
  };
  expect((await run(files, 'a', 'b')).stdout).to.contain(
    '\n~ variable url  different value, still shown as (known after upstream apply: net.id)  b/inventory.yaml:2\n',
  );
});

describe('diff: difficult changes', () => {
  const cases: readonly (readonly [string, string, string, readonly string[]])[] = [
    [
      'two tags that share their variables through an alias',
      'vars: {seed: &v {x: 1}}\ntags: {a: {order: 1, vars: *v}, b: {order: 2, vars: *v}}\nhosts: [{name: h1, tags: [a]}, {name: h2, tags: [b]}]\n',
      'vars: {seed: &v {x: 2}}\ntags: {a: {order: 1, vars: *v}, b: {order: 2, vars: *v}}\nhosts: [{name: h1, tags: [a]}, {name: h2, tags: [b]}]\n',
      [
        '~ variable seed.x  1 → 2  inventory.yaml:1',
        '~ variable x  1 → 2  on h1  inventory.yaml:1',
        '~ variable x  1 → 2  on h2  inventory.yaml:1',
      ],
    ],
    [
      'a value that moves to another layer',
      'tags: {web: {vars: {x: 1}}}\nhosts: [{name: web1, tags: [web]}]\n',
      'vars: {x: 1}\ntags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n',
      [],
    ],
    [
      'a renamed variable whose Ansible name stays the same',
      'vars: {my-app: {a: 1}}\nhosts: [{name: web1}]\n',
      'vars: {my_app: {a: 2}}\nhosts: [{name: web1}]\n',
      ['~ variable my_app.a (was my-app.a)  1 → 2  inventory.yaml:1'],
    ],
    [
      'a map that replaces a scalar, and one that is replaced',
      'vars: {a: 1, b: {c: {d: 1}}}\nhosts: [{name: web1}]\n',
      'vars: {a: {x: 1}, b: {c: 2}}\nhosts: [{name: web1}]\n',
      [
        '~ variable a  1 → {"x": 1}  inventory.yaml:1',
        '~ variable b.c  {"d": 1} → 2  inventory.yaml:1',
      ],
    ],
    [
      'a host that is renamed together with its tag',
      'tags: {web: {order: 1, vars: {x: 1, y: 2}}}\nhosts: [{name: web1, tags: [web], vars: {ansible_host: 192.0.2.1}}, {name: web2, tags: [web]}]\n',
      'tags: {shop: {order: 1, vars: {x: 1, y: 3}}}\nhosts: [{name: shop1, tags: [shop], vars: {ansible_host: 192.0.2.1}}, {name: web2, tags: [shop]}]\n',
      [
        '~ web1 → shop1  same address 192.0.2.1  inventory.yaml:2:16',
        '~ tag web → shop  on 2 hosts: shop1, web2  inventory.yaml:1:8',
        '~ variable y  2 → 3  inventory.yaml:1',
      ],
    ],
    [
      'a name that goes from one host to another',
      'hosts: [{name: a, vars: {ansible_host: 192.0.2.1}}, {name: b, vars: {ansible_host: 192.0.2.2}}]\n',
      'hosts: [{name: b, vars: {ansible_host: 192.0.2.1}}]\n',
      [
        '- a  no tags  inventory.yaml:1:16',
        '~ variable ansible_host  "192.0.2.2" → "192.0.2.1"  inventory.yaml:1',
      ],
    ],
    [
      'a service that takes the place of another',
      'services: {app: {order: 1, binaries: {p: {type: rpm, package: p}}}}\ntags: {web: {services: {app: {}}}}\nhosts: [{name: web1, tags: [web]}]\n',
      'services: {app: {order: 1, binaries: {p: {type: deb, package: p}}}}\ntags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n',
      [
        '~ service app binaries.p.type  "rpm" → "deb"  on no host  inventory.yaml:1:49',
        '- service app binaries.p.manager  "dnf"  on no host  inventory.yaml:1:39',
        '- service app  on 1 host: web1  because of tag web (order 0), which no longer gives it  inventory.yaml:2:25',
      ],
    ],
  ];
  for (const [title, old, current, lines] of cases) {
    it(title, () => {
      expect(diffLines(old, current)).to.deep.equal(lines);
      expect(diffLines(old, old)).to.deep.equal([]);
    });
  }
});

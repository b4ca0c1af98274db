/** Lines of an inventory that lose text, or that become a name by mistake. Ansible confirms the advice. */
import { expect } from 'chai';
import type { System } from '../../src/base/platform/system.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { createProject, expectFindings, listFindings } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const [oldest] = await importServers(1);
const { raw } = String;

function systemWith(files: Files): System {
  const system = oldest.systemIn(createProject(files));
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

async function listWarnings(name: string, text: string) {
  const findings = await listFindings(systemWith({ [name]: text }), [name]);
  return findings.filter(({ code }) => /lost-text|impossible-name|failed/.test(code));
}

type ValueRow = readonly [written: string, corrected: string, meant: unknown];

const onHostLine: readonly ValueRow[] = [
  [raw`CORP\deploy`, raw`'CORP\deploy'`, raw`CORP\deploy`],
  [raw`.\admin`, raw`'.\admin'`, raw`.\admin`],
  [raw`C:\Tools\agent`, raw`'C:\Tools\agent'`, raw`C:\Tools\agent`],
  [raw`C:\Program\ Files\a`, raw`'C:\Program Files\a'`, raw`C:\Program Files\a`],
  [raw`D:\ other=1`, raw`'D:\'`, 'D:\\'],
  [raw`\\srv\data`, raw`'\\srv\data'`, raw`\\srv\data`],
  [raw`"\\srv\data"`, raw`'\\srv\data'`, raw`\\srv\data`],
  [raw`^a\.b`, raw`'^a\.b'`, raw`^a\.b`],
  ['rack#4', "'rack#4'", 'rack#4'],
  ['rack#4 other=1', "'rack#4'", 'rack#4'],
  ['#ops # the channel', "'#ops'", '#ops'],
  ['C#', "'C#'", 'C#'],
  ["['a','b']", `"['a','b']"`, ['a', 'b']],
  ['{"a":1}', `'{"a":1}'`, { a: 1 }],
  ['a\u00a0other=1', 'a other=1', 'a'],
];

const belowVars: readonly ValueRow[] = [
  [raw`"C:\temp"`, raw`C:\temp`, raw`C:\temp`],
  [raw`'C:\Users\a'`, raw`C:\Users\a`, raw`C:\Users\a`],
  [raw`"CORP\admin"`, raw`CORP\admin`, raw`CORP\admin`],
  [raw`"\\srv\data"`, raw`\\srv\data`, raw`\\srv\data`],
];

const asMeant = raw`
w1 a=1 # a comment
w2 # a=1
w3#old
w4# in rack 4
w5 a=1# since May
w6 a="x"#old
w7 a=1 #b=2 c=3
w8 a=1#b=2
w9 ansible_host=192.0.2.1#192.0.2.2
w10 a='CORP\deploy' b="C:\Tools" c=CORP\\deploy d=C:\\Tools e="#fff" f=a\#b
w11 a=x\$y b=-o\ User=x c=[1,2] d="['a']" e=[\"a\"] f={{a}}
"my vm" ansible_host=192.0.2.1
w[12:13].example.org:2222
2001:db8::1
deploy@w14
[all:vars]
a=C:\temp
b="C:\\temp"
c="C:\Tools"
d="one\ntwo"
e=rack#4
`;

const name = (line: number, text: string, file = 'hosts.yml'): string =>
  `${file}:${line} warning lint/impossible-name: ${text}`;

const yamlRows: readonly (readonly [section: string, finding?: string])[] = [
  ['hosts:\n    web1\n    web2 # new', name(2, 'as `web1:`')],
  ['hosts: web1, web2', name(2, '`web1` and `web2` as the name of one host')],
  ['hosts: |\n    web1\n    web2', name(2, '`web1` and `web2`')],
  ['hosts: {web1 web2}', name(2, '`web1` and `web2`')],
  ['hosts:\n    web1 ansible_host=a', name(2, 'write `web1: {ansible_host: …}`')],
  ['hosts:\n    web1 ansible_host=a:', name(3, 'write `web1: {ansible_host: …}`')],
  ['hosts:\n    web1:\n    vars: {a: 1}', name(4, 'indent `vars:`')],
  ['children:\n    eu\n    us', name(2, '`eu` and `us` as the name of one group')],
  ['hosts: {a: }\n  vars:\n    port=80', name(3, 'write `port: …`')],
  ['hosts: web1 # the only one\n  vars: ~\n  children: # none'],
  ['hosts:\n    Switch 1:\n    "vm1 eu2": {ansible_host: a}\ndb:\n  hosts: vm1 eu2'],
  ['hosts: &all {a: }\ndb:\n  hosts: *all'],
];

describe('lint of text that Ansible misreads', function () {
  for (const [place, rows, head, prefix] of [
    ["a host's line", onHostLine, '[web]\n', 'web1 '],
    ['a group', belowVars, 'web1\n[all:vars]\n', ''],
  ] as const)
    it(`advises how to write the values of ${place}`, async () => {
      const write = (column: 0 | 1): string =>
        head + rows.map((row, index) => `${prefix}v${index}=${row[column]}\n`).join('');
      const firstLine = head.split('\n').length;
      expectFindings(
        await listWarnings('hosts', write(0)),
        rows.map(
          ([, corrected], index) =>
            `hosts:${firstLine + index} warning lint/lost-text: write \`v${index}=${corrected}\``,
        ),
      );
      expectFindings(await listWarnings('hosts', write(1)), []);
      const system = systemWith({ hosts: write(1) });
      for (const [index, [, , meant]] of rows.entries()) {
        const args = ['get', '-i', 'hosts', 'web1', `v${index}`, '--json'];
        expect(JSON.parse((await runCommandLine(system, args)).stdout)).to.deep.equal(meant);
      }
    });

  it('accepts comments, and escapes that are meant', async () => {
    expectFindings(await listWarnings('hosts', asMeant), []);
  });

  it('takes a carriage return for the end of a line', async () => {
    expectFindings(await listWarnings('hosts', 'web1 a=rack#4\rweb2\r'), [
      "hosts:1 warning lint/lost-text: write `a='rack#4'`",
    ]);
  });

  it('reports the names of hosts in INI', async () => {
    const text = '[web]\nansible_host=a\nweb1,web2\nweb3;\nweb4\u00a0a=1\nrack#4 a=1\n';
    expectFindings(await listWarnings('hosts', text), [
      name(2, 'move it below `[web:vars]`', 'hosts'),
      name(3, '`web1` and `web2`', 'hosts'),
      name(4, 'write `web3`', 'hosts'),
      name(5, 'write `web4 a=…` with an ordinary space', 'hosts'),
      "hosts:6 warning lint/lost-text: write `'rack#4'`",
    ]);
  });

  for (const [section, finding] of yamlRows)
    it(`${finding ? 'reports' : 'accepts'} ${JSON.stringify(section)}`, async () => {
      const findings = await listWarnings('hosts.yml', `web:\n  ${section}\n`);
      expectFindings(findings, finding ? [finding] : []);
    });

  const withPasswords = {
    hosts: raw`[a]
w1 ansible_password=kiwi\mango
w2 ansible_pasword=kiwi#mango
w3 snmp_community=kiwi#mango
w4 url=https://bob:kiwi#mango@example.org
w5 dir=C:\Tools\ ansible_password=kiwi
w6 rack=a#4 ansible_password=kiwi
ansible_become_pass=kiwi
[b]
ansible_become_pass=kiwi
[b:vars]
db_password="kiwi\tmango"
`,
    'hosts.yml':
      'a:\n  hosts: w1 ansible_password=kiwi\nb:\n  hosts: w1 ansible_password=kiwi\n  vars: db_password=mango\n',
  };
  for (const [file, text] of Object.entries(withPasswords))
    for (const format of ['text', 'json', 'sarif'])
      it(`prints no password of ${file} as ${format}`, async () => {
        const files = { [file]: text, 'group_vars/a.yml': 'z: 1\n', 'group_vars/b.yml': 'z: 2\n' };
        const args = ['lint', file, '--format', format];
        const { stdout, stderr } = await runCommandLine(systemWith(files), args);
        expect(stdout + stderr)
          .to.include('is not set: Ansible reads it')
          .and.include('because of alphabetical order')
          .and.not.match(/kiwi|mango/);
      });
});

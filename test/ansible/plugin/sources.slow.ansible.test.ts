/** Which files the plugin claims, how it starts the program, and what it reports if that fails. */
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, tool } from '../../support/ansible.js';
import {
  enabledPlugins,
  readInventories,
  pluginConfig,
  writeFolder,
  type ReadInventory,
} from '../../support/plugin.js';

interface Row {
  readonly files: Readonly<Record<string, string>>;
  readonly hosts: string;
  /** What Ansible prints; nothing by default. */
  readonly prints?: RegExp;
  readonly env?: Readonly<Record<string, string>>;
}

const key = 'plugin: inventory-script\n';
const body =
  'tags: {a: {}, b: {}}\nhosts: [{name: one, tags: [a]}, {name: two, tags: [b]}, {name: three}]\n';
const all = 'one three two';
const shebang = '#!/usr/bin/env inventory-script\n';

/** A program that gives its arguments as the names of hosts, without folders. */
const echoing = `#!/bin/sh
names=$(for word; do printf '"%s",' "\${word##*/}"; done)
printf '{"format": 2}\\n{"groups": {"all": {"hosts": [%s]}}, "copied": {}}\\n' "\${names%,}"
`;
const passed = (...flags: string[]): string =>
  [...flags, '--list', '--plugin-format=2', 'inventory.yaml'].sort().join(' ');

function withProgram(program: string, options = ''): Row['files'] {
  return {
    'plugin.yml': `${pluginConfig}executable: ./program\n${options}`,
    'inventory.yaml': key + body,
    'program*': program,
  };
}

const misfit =
  /does not fit the collection inventory_script.core; update inventory-script, then run `\S+ collection install`/;

/** The first file of each row is the source. */
const rows: Readonly<Record<string, Row>> = {
  'reads an inventory that is not executable, with the key anywhere': {
    files: { fleet: `vars: {plugin: x, l: [plugin, {a: b}]}\n${body}"plugin": 'inventory-script'` },
    hosts: all,
  },
  'leaves another script with the name of the program': {
    files: {
      'inventory-script*': `#!/bin/sh\ntest $# = 1 && echo '{"a": {"hosts": ["own"]}, "_meta": {"hostvars": {}, "profile": "inventory_legacy"}}'\n`,
    },
    hosts: 'own',
  },
  'reads one in JSON': {
    files: { 'a.json': '{"plugin": "inventory-script", "hosts": [{"name": "one"}]}' },
    hosts: 'one',
  },
  'leaves a static inventory that only mentions the key': {
    files: { 'a.yml': 'all:\n  hosts:\n    static:\n      plugin: inventory-script\n' },
    hosts: 'static',
  },
  'leaves an INI inventory that only mentions the program': {
    files: { hosts: '# not for inventory-script\n[web]\nstatic\n' },
    hosts: 'static',
  },
  'honours the selection of the shebang, if `executable` replaces its program': {
    files: { 'a.yaml': `#!/usr/bin/env -S /missing/inventory-script --tag a\n${key}${body}` },
    env: { INVENTORY_SCRIPT_EXECUTABLE: tool },
    hosts: 'one',
  },
  'keeps the environment and the wrapper of the shebang, as `env -S` reads them': {
    files: {
      ...withProgram(`#!/bin/sh\nset -- "$A" "$B" "$C" "\${D-unset}" "$5"\n${echoing}`),
      'inventory.yaml': `#!/usr/bin/env -S -u D A=x#\${D} B='$D'\\_C="/inventory-script" nice inventory-script a \${NONE} b c d e # f\n`,
    },
    env: { D: 'd' },
    hosts: '$D e inventory-script unset x#d',
  },
  ...Object.fromEntries(
    [
      './node_modules/.bin/inventory-script',
      'with-login inventory-script',
      'A=${SECRET} ./bin/inventory-script',
      './wrapper',
    ].map((command): [string, Row] => [
      `runs no other program for the missing \`${command}\``,
      {
        files: { 'a.yaml*': `#!/usr/bin/env -S ${command}\n${key}${body}` },
        env: { SECRET: 'hunter2' },
        hosts: '',
        prints: /^(?!.*hunter2).*cannot run `[^`]*(?:node_modules|with-login|bin|wrapper)/,
      },
    ]),
  ),
  'refuses the wrapper of an inventory that is not executable': {
    files: { 'a.yaml': `#!/bin/true\n${key}${body}` },
    hosts: '',
    prints: /names `\/bin\/true`, which is only run for an executable inventory/,
  },
  'lets the script take over if the program does not fit': {
    files: { 'a.yaml*': shebang + key + body },
    env: { INVENTORY_SCRIPT_EXECUTABLE: '/bin/true' },
    hosts: all,
    prints: misfit,
  },
  'stops if the program does not fit, and the inventory is no script': {
    files: { 'a.yaml': shebang + key + body },
    env: { INVENTORY_SCRIPT_EXECUTABLE: '/bin/true' },
    hosts: '',
    prints: /does not fit.*STOPPED/,
  },
  'does not let the script hide a failure': {
    files: { 'a.yaml*': shebang + key + body },
    env: { INVENTORY_SCRIPT_EXECUTABLE: '/bin/false' },
    hosts: '',
    prints: /ended with exit code 1.*STOPPED/,
  },
  'does not let `auto` try a configuration file again': {
    files: withProgram(`#!/bin/sh\nif mkdir "$0.ran" 2>/dev/null; then exit 3; fi\n${echoing}`),
    hosts: '',
    prints: /ended with exit code 3.*STOPPED/,
  },
  'runs the program of the shebang': {
    files: { 'a.yaml': `#!${tool} --tag=b\n${key}${body}` },
    env: { PATH: process.env.PATH ?? '' },
    hosts: 'two',
  },
  'finds inventory.yml from the configuration file, and selects its tags': {
    files: { 'plugin.yml': `${pluginConfig}tags: [b]\n`, 'inventory.yml': key + body },
    hosts: 'two',
  },
  'lets the configuration file replace only the same kind of selection': {
    files: {
      ...withProgram(echoing, 'tags: [c]\n'),
      'inventory.yaml': '#!/usr/bin/env -S inventory-script --tag a --service=s --tag=b\n',
    },
    hosts: passed('--service=s', '--tag=c'),
  },
  'ignores the cache settings of Ansible, which are meant for other plugins': {
    files: withProgram(echoing),
    env: { ANSIBLE_INVENTORY_CACHE: 'true', ANSIBLE_INVENTORY_CACHE_TIMEOUT: '5' },
    hosts: passed(),
  },
  'shows what a successful run prints': {
    files: withProgram(`${echoing}echo 'an old answer' >&2\n`),
    hosts: passed(),
    prints: /WARNING.*an old answer/,
  },
  'reports the diagnostics of a broken inventory': {
    files: { 'a.yaml': `${key}hosts: [{name: one}, {name: two, tags: [nope]}]\n` },
    hosts: '',
    prints: /a\.yaml:2:\d+: error: .*`nope`.*\[check\//,
  },
  'reports a syntax error before the key': {
    files: { 'a.yaml': `hosts: [{name: "one}]\n${key}` },
    hosts: '',
    prints: /a\.yaml:\d+:\d+: error: .*\[syntax\//,
  },
  'adds no host if the program fails after its output': {
    files: withProgram(`${echoing}printf '{"parts": ['; exit 3\n`),
    hosts: '',
    prints: /ended with exit code 3 and no message/,
  },
  'stops if the program is missing, and says what to do': {
    files: { 'a.yaml*': shebang + key + body },
    env: { INVENTORY_SCRIPT_EXECUTABLE: '/missing/program' },
    hosts: '',
    prints:
      /cannot run `\/missing\/program` \(No such file or directory\); install what is missing, or set INVENTORY_SCRIPT_EXECUTABLE to the path of the program.*STOPPED/,
  },
  'recognizes a program with another format': {
    files: withProgram(`#!/bin/sh\nexec '${tool}' "$1" --list --plugin-format=0\n`),
    hosts: '',
    prints: misfit,
  },
  'recognizes a wrapper that drops the flags': {
    files: withProgram(`#!/bin/sh\nexec '${tool}' "$1" --list\n`),
    hosts: '',
    prints: misfit,
  },
  'rejects an inventory that names the plugin of the configuration file': {
    files: { 'inventory.yaml': pluginConfig + body },
    hosts: '',
    prints: /unknown key `hosts`.*write `plugin: inventory-script`/,
  },
  'rejects a configuration file without an inventory': {
    files: { 'inventory.yaml': pluginConfig },
    hosts: '',
    prints: /there is no inventory/,
  },
  'rejects a configuration file in another folder': {
    files: { 'a/plugin.yml': `${pluginConfig}inventory: ../b.yaml\n`, 'b.yaml': key + body },
    hosts: '',
    prints: /plugin\.yml is not in the folder of/,
  },
};

for (const ansible of await ansibleVersions())
  describe(`the inventory plugin on ${ansible.label}`, () => {
    let results: readonly ReadInventory[] = [];
    before(async () => {
      const requests = Object.values(rows).map(({ files, env = {} }) => ({
        sources: [join(writeFolder(files), Object.keys(files)[0]?.replace('*', '') ?? '')],
        env,
        settings: { INVENTORY_ENABLED: enabledPlugins },
      }));
      results = await readInventories(ansible, requests);
    });

    for (const [index, [title, { hosts, prints = /^$/ }]] of Object.entries(rows).entries())
      it(title, () => {
        expect(results[index]?.messages).to.match(prints);
        const names = results[index]?.hosts.map(({ name }) => name);
        expect(names?.sort().join(' ')).to.equal(hosts);
      });
  });

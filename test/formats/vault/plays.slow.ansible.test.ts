/** Secrets inside text, joined by real plays: every value arrives exactly, and none is evaluated as a template. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import {
  ansibleVersions,
  moreAnsibleVersions,
  quietly,
  temporaryFolder,
} from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { writeInventory } from '../../support/tool.js';

const cores = [...(await ansibleVersions()), ...(await moreAnsibleVersions(['2.16', '2.18']))];

const hostile = [
  '{{ 6 * 7 }}',
  '{% raw %}',
  '{#',
  'x{',
  '}}',
  "jinja2:variable_start_string:'<'\n<6*7}}",
  'a\\n\'"\r\nü\n',
  '007',
  '',
];
const kinds = ['secrets', 'unencrypted', 'neighbours'] as const;

/** Builds the test strings, with either references or their values. */
function texts(valueOf: (kind: (typeof kinds)[number], index: number) => string): string[] {
  return hostile.flatMap((_, index) => {
    const [secret = '', unencrypted = '', neighbour = ''] = kinds.map((kind) =>
      valueOf(kind, index),
    );
    return [
      `a\\n:${secret}@${valueOf('secrets', 0)}\n`,
      `#${neighbour}${secret}${neighbour}%`,
      `=${neighbour}${unencrypted}.{ }`,
    ];
  });
}

describe('secrets inside text', () => {
  const cwd = temporaryFolder('joined');
  const write = (name: string, data: unknown): void => {
    writeFileSync(join(cwd, name), JSON.stringify(data));
  };

  before(async () => {
    expect(cores).to.not.have.length(0);
    writeFileSync(join(cwd, 'password'), 'open-sesame\n');
    const flags = {
      secrets: ['--vault-id', 'prod@password'],
      unencrypted: ['--allow-sensitive'],
      neighbours: [],
    };
    for (const kind of kinds) {
      mkdirSync(join(cwd, kind));
      write(`${kind}/inventory.yaml`, {
        hosts: [],
        exports: { all: { type: 'list<string>', sensitive: kind !== 'neighbours' } },
      });
      const args = ['-i', kind, 'apply', '--set', `all=${JSON.stringify(hostile)}`, ...flags[kind]];
      const { exitCode, stderr } = await runCommandLine(
        overlay(nodeSystem, { cwd, env: {} }),
        args,
      );
      expect(exitCode, stderr).to.equal(0);
    }
    const references = texts((kind, index) => `\${${kind}.all[${index}]}`);
    writeInventory(
      cwd,
      `upstreams: {${kinds.map((kind) => `${kind}: {source: ${kind}}`).join(', ')}}
ansible: {variables: groups}
tags: {web: {vars: ${JSON.stringify({ nested: { texts: references }, url: references[0] })}}}
hosts: [{name: "web[1:2]", tags: [web]}, {name: other}]
`,
    );
    const encoded = texts((_, index) => hostile[index] ?? '').map((text) =>
      Buffer.from(text).toString('base64'),
    );
    const play = (hosts: string, tasks: object[]): object => ({
      hosts,
      gather_facts: false,
      vars: { encoded },
      tasks,
    });
    write('play.yml', [
      play('web1', [
        {
          assert: {
            that: [
              'item | b64encode == encoded[0]',
              "nested.texts | map('b64encode') | list == encoded",
            ],
          },
          with_items: ['{{ url }}'],
        },
      ]),
      play('other', [
        {
          assert: {
            that: [
              'hostvars.web2.url | b64encode == encoded[0]',
              'inventory_secret_secrets_all_0 is undefined',
            ],
          },
        },
      ]),
    ]);
  });

  for (const core of cores)
    it(`arrive unchanged in ${core.label}`, async () => {
      const args = ['-i', 'inventory.yaml', 'play.yml', '--vault-id', 'prod@password'];
      const output = await quietly(core, 'ansible-playbook', args, { cwd });
      expect(output).to.match(/other +: ok=1[^]*web1 +: ok=1/);
    });
});

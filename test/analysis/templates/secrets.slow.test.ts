/** A result that has read a secret is a secret, in `explain`, `get`, `hosts` and `diff`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

/** Each template, and its result with the secret `hunter2`. A short number could be part of a commit's hash. */
const readers = {
  direct: ['{{ secret }}', 'hunter2'],
  filtered: ['{{ secret | b64encode }}', 'aHVudGVyMg=='],
  length: ['{{ secret | length + 700000000000 }}', '700000000007'],
  chained: ['{{ filtered | lower }}', 'ahvudgvymg=='],
  branch: ["{{ when_equal if secret[0] == 'h' else otherwise }}", 'EQUAL'],
  as_key: ['{{ by_secret[secret[:2]] | upper }}', 'CHOSEN'],
  in_map: ['{{ wrapper | to_json | upper }}', '{"INNER": "HUNTER2"}'],
  other_host: ['{{ hostvars.web2.direct | reverse }}', '2retnuh'],
  looked_up: ["{{ lookup('vars', 'sec' ~ 'ret') | title }}", 'Hunter2'],
  queried: ["{{ q('vars', 'otherwise', 'direct') | join('-') }}", 'x-hunter2'],
  as_name: ["{{ lookup('vars', secret, default='unnamed') | upper }}", 'UNNAMED'],
  in_name: ["{{ lookup('vars', 'x_{{ secret }}', default='nameless') | upper }}", 'NAMELESS'],
  fallback: ["{{ by_secret[secret ~ '!'] | default('absent') | upper }}", 'ABSENT'],
} as const;

const failing = {
  failure: '{{ by_secret[secret | upper] }}',
  no_name: "{{ lookup('vars', secret | upper) }}",
  no_filled_name: "{{ lookup('vars', 'x_{{ secret }}') }}",
  cycle: "{{ cycle if secret else '' }}",
};

function inventory(suffix: string): string {
  const templates = [
    ...Object.entries(readers).map(([name, [text]]) => [name, text]),
    ...Object.entries(failing),
  ];
  return JSON.stringify({
    vars: {
      ...Object.fromEntries(
        templates.map(([name = '', text]) => [name, `${text}{{ suffix }}`] as const),
      ),
      direct: '{{ secret }}',
      suffix,
      when_equal: "{{ 'equal' | upper }}",
      otherwise: 'x',
      by_secret: { hu: 'chosen' },
      wrapper: { inner: '{{ secret }}' },
      db: { name: 'app', key: '{{ secret }}' },
      beside: '{{ db.name | upper }}',
    },
    hosts: [{ name: 'web[1:2]' }],
  });
}

const inline = `secret: !vault |\n${vaultText('hunter2', 'pw').replace(/^(?=.)/gm, '  ')}`;
const sources = {
  'a !vault value': { 'group_vars/all.yml': inline },
  'the encrypted file of a group': { 'group_vars/all.yml': vaultText('secret: hunter2\n', 'pw') },
  'the encrypted files of hosts': {
    'host_vars/web1.yml': vaultText('secret: hunter2\n', 'pw'),
    'host_vars/web2.yml': vaultText('secret: hunter2\n', 'pw'),
  },
};

for (const [title, files] of Object.entries(sources))
  describe(`a template that reads ${title}`, () => {
    let repository: ReturnType<typeof testRepository>;
    const run = (...args: string[]) => runCommandLine(repository.system(), args);
    const unlocked = (...args: string[]) => run(...args, '--vault-password-file', 'pw');
    before(() => {
      repository = testRepository({ ...files, 'inventory.yaml': inventory('x'), pw: 'pw' });
      repository.write({ 'inventory.yaml': inventory('') });
    });

    it('has its result only with --reveal', async () => {
      for (const [name, [, result]] of Object.entries(readers)) {
        const { stdout } = await unlocked('get', 'web1', name, '--evaluate', '--reveal');
        expect(stdout, name).to.equal(`${result}\n`);
      }
      for (const name of ['secret', ...Object.keys(readers), ...Object.keys(failing)]) {
        const { exitCode, stderr } = await unlocked('get', 'web1', name, '--evaluate');
        expect([exitCode, stderr.split(' (')[0]]).to.deep.equal([
          1,
          `error: \`${name}\` contains a sensitive value`,
        ]);
      }
    });

    it('shows nothing of it elsewhere', async () => {
      const outputs = [
        await unlocked('explain', 'web1'),
        await unlocked('explain', 'web1', '--json'),
        await unlocked('explain', 'web1', '--against', 'web2', '-v'),
        await unlocked('explain', 'web1', '--against', 'web2', '--json'),
        await unlocked('hosts', '--evaluate', '--format', 'json', '--vars'),
        await unlocked('diff'),
        await unlocked('diff', '--json'),
        await unlocked('diff', '--markdown'),
      ];
      for (const name of ['chained', 'in_map', 'other_host', 'failure'])
        outputs.push(await unlocked('explain', 'web1', name));
      outputs.push(await unlocked('hosts', '-r', '--evaluate', '--format', 'json', '--vars'));
      for (const name of [...Object.keys(readers), ...Object.keys(failing), 'db'])
        outputs.push(await unlocked('explain', '-r', name, '--verbose'));
      outputs.push(await unlocked('explain', '-r', 'in_map', '--json'));
      // `EQUAL` is also the result of a public template, which the outputs list.
      const results = Object.values(readers)
        .map(([, result]) => result)
        .filter((result) => result !== 'EQUAL');
      for (const { stdout, stderr } of outputs) {
        expect(stdout).to.match(/<redacted>|secret, not shown/);
        for (const result of [...results, 'HUNTER2'])
          expect(stdout + stderr).to.not.include(result);
      }
    });

    it('does not show which branch it took', async () => {
      for (const flags of [[], ['-v']]) {
        const { stdout } = await unlocked('explain', 'web1', 'branch', ...flags);
        expect(stdout)
          .to.match(/^branch = "<redacted>"\n/)
          .and.include('when_equal = ')
          .and.include('otherwise = ');
      }
    });

    it('cannot select hosts', async () => {
      const ask = (letter: string) =>
        unlocked('hosts', '--evaluate', '--where', `direct[0] == '${letter}'`);
      const [right, wrong] = [await ask('h'), await ask('x')];
      expect(right).to.deep.equal(wrong);
      expect(right.stderr).to.include('it reads a secret');
    });

    it('does not hide the other entries of its map', async () => {
      expect((await unlocked('get', 'web1', 'beside', '--evaluate')).stdout).to.equal('APP\n');
    });

    it('is not known without the password, and says so', async () => {
      const { exitCode, stderr } = await run('get', 'web1', 'filtered', '--evaluate', '--reveal');
      expect(exitCode).to.equal(1);
      expect(stderr).to.include('encrypted').and.include('--vault-password-file');
    });
  });

describe('explain --against', () => {
  it('does not show whether two secrets are equal', async () => {
    const outputsWith = async (secret: string): Promise<readonly string[]> => {
      const fileWith = (text: string): string =>
        vaultText(`secret: ${text}\nlogins: {${text}: [${text}]}\n`, 'pw');
      const repository = testRepository({
        'inventory.yaml': inventory(''),
        'host_vars/web1.yml': fileWith('hunter2'),
        'host_vars/web2.yml': fileWith(secret),
        pw: 'pw',
      });
      const outputs: string[] = [];
      for (const flags of [[], ['-v'], ['--json'], ['logins.hunter2']]) {
        const args = ['explain', 'web1', ...flags, '--against=web2', '--vault-password-file=pw'];
        const { stdout } = await runCommandLine(repository.system(), args);
        outputs.push(stdout.replaceAll(repository.system().cwd, ''));
      }
      return outputs;
    };
    const outputs = await outputsWith('hunter2');
    for (const output of outputs) expect(output).to.include('logins').and.not.include('hunter2');
    expect(outputs).to.deep.equal(await outputsWith('another'));
  });
});

describe('the limits of a public template', () => {
  const loop = '{{ ([0] * 99000) | list | list | list | length }}';
  const long = "(inventory_hostname * 150000) | length if pin[0] == 'A' else 0";
  const probes = {
    'what a secret one has cached': {
      first: "{{ costly if pin[0] == 'A' else '' }}{{ edited }}",
      probe: `${loop}{{ costly }}{{ edited }}`,
      costly: `${loop}x`,
    },
    'the work that a secret one has left': {
      first: `{{ ${long} }}{{ edited }}`,
      probe: '{{ ((inventory_hostname * 1000) | length) + edited }}',
    },
  };
  for (const [title, vars] of Object.entries(probes))
    it(`do not depend on ${title}`, async () => {
      const hosts = [{ name: 'costly' in vars ? 'web1' : 'web[1:150]' }];
      const outputsWith = async (pin: string): Promise<readonly string[]> => {
        const repository = testRepository({
          'old.yaml': JSON.stringify({ vars: { ...vars, edited: 1 }, hosts }),
          'inventory.yaml': JSON.stringify({ vars: { ...vars, edited: 2 }, hosts }),
          'group_vars/all.yml': vaultText(`pin: ${pin}\n`, 'pw'),
          pw: 'pw',
        });
        const outputs: string[] = [];
        for (const line of [
          'diff old.yaml inventory.yaml',
          'hosts --evaluate --format csv --columns vars.first,vars.probe',
        ]) {
          const args = [...line.split(' '), '--vault-password-file', 'pw'];
          outputs.push((await runCommandLine(repository.system(), args)).stdout);
        }
        return outputs;
      };
      const outputs = await outputsWith('Apple');
      expect(outputs[0]).to.include('first  may change (secret').and.include('probe');
      expect(outputs).to.deep.equal(await outputsWith('Berry'));
    });
});

describe('a template that fails on an unencrypted password', () => {
  const templates = {
    as_filter: '[1] | map(db_password)',
    as_test: '[1] | select(db_password | reverse)',
    as_fact: "vars['ansible_' ~ db_password]",
    as_hint: `undef("'" ~ db_password ~ "' is undefined")`,
    as_encoding: "'a' | b64encode(db_password)",
    as_key: '{}[db_password]',
    beside_fact: 'db_password ~ ansible_fqdn',
  };
  const inventoryWith = (prefix: string): string => {
    const vars = Object.entries(templates).map(
      ([name, text]) => [name, `{{ prefix }}{{ ${text} }}`] as const,
    );
    return JSON.stringify({
      vars: { prefix, db_password: 'hunter2', ...Object.fromEntries(vars) },
      hosts: [{ name: 'web1' }],
    });
  };

  it('does not quote it in diff or in a warning, but names what the template names', async () => {
    const repository = testRepository({ 'inventory.yaml': inventoryWith('a') });
    repository.write({ 'inventory.yaml': inventoryWith('b') });
    const run = (...args: string[]) => runCommandLine(repository.system(), args);
    for (const output of [
      (await run('diff')).stdout,
      (await run('diff', '--markdown')).stdout,
      (await run('hosts', '--evaluate', '--format', 'json', '--vars')).stderr,
    ])
      expect(output)
        .to.include('`ansible_fqdn` is a fact')
        .and.not.match(/hunter2|2retnuh/);
  });
});

describe('diff', () => {
  it('hides the old results if the change encrypts what they read', async () => {
    const repository = testRepository({
      'inventory.yaml': inventory(''),
      'group_vars/all.yml': 'secret: hunter2\n',
    });
    for (const file of [inline, vaultText('secret: hunter2\n', 'pw')]) {
      repository.write({ 'group_vars/all.yml': file });
      const { stdout } = await runCommandLine(repository.system(), ['diff', '--json']);
      expect(stdout).to.include('"name": "filtered"');
      for (const [, result] of Object.values(readers)) expect(stdout).to.not.include(result);
    }
  });
});

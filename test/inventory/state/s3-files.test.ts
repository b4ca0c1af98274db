/** Which identity AWS's files select. Unless a row says otherwise, the AWS CLI selects the same one. */
import { expect } from 'chai';
import { memorySystem } from '../../support/memory-system.js';
import { runCommandLine } from '../../support/command-line.js';
import { declare, firstRequest } from '../../support/inventory/s3-state.js';

const keys = (id: string, indent = ''): string =>
  `${indent}aws_access_key_id = ${id}\n${indent}aws_secret_access_key = s\n`;

describe('AWS’s files select', () => {
  type Row = [
    title: string,
    file: 'credentials' | 'config',
    text: string,
    profile: string,
    expected: string,
  ];
  const rows: Row[] = [
    [
      'a profile above a header with a comment',
      'credentials',
      `[default]\n${keys('A')}[b]# careful\n${keys('B')}`,
      '',
      'A',
    ],
    [
      'a profile whose header has other text after it',
      'credentials',
      `[default]\n${keys('A')}[b] careful\n${keys('B')}`,
      'b',
      'B',
    ],
    [
      'a profile with brackets in its comment, unlike the CLI',
      'credentials',
      `[default] ; not [b]\n${keys('A')}`,
      '',
      'A',
    ],
    ['a name with a space', 'credentials', `[my team]\n${keys('A')}`, 'my team', 'A'],
    ['a quoted name', 'config', `[profile "my team"]\n${keys('A')}`, 'my team', 'A'],
    [
      'a name with other letters, after two spaces',
      'config',
      `[profile  büro=1]\n${keys('A')}`,
      'büro=1',
      'A',
    ],
    [
      'a name with spaces around it, unlike the CLI',
      'credentials',
      `[ default ]\n${keys('A')}`,
      '',
      'A',
    ],
    [
      'an exact name before one with spaces',
      'credentials',
      `[default]\n${keys('A')}[ default ]\n${keys('B')}`,
      '',
      'A',
    ],
    [
      'the later of two spellings of `default`',
      'config',
      `[profile default]\n${keys('B')}[default]\n${keys('A')}`,
      '',
      'A',
    ],
    [
      'keys in upper case',
      'credentials',
      '[default]\nAWS_ACCESS_KEY_ID=A\nAWS_SECRET_ACCESS_KEY=s\n',
      '',
      'A',
    ],
    [
      'keys with colons',
      'credentials',
      '[default]\naws_access_key_id: A\naws_secret_access_key: s=\n',
      '',
      'A',
    ],
    [
      'indented keys below an empty value',
      'config',
      `[default]\n  output =\n${keys('A', '  ')}`,
      '',
      'A',
    ],
    ['the keys of `[DEFAULT]`', 'credentials', `[DEFAULT]\n${keys('A')}[b]\n`, 'b', 'A'],
    [
      'lines that end in a carriage return',
      'credentials',
      `[default]\n${keys('A')}`.replaceAll('\n', '\r'),
      '',
      'A',
    ],
    [
      'a file with a byte-order mark, unlike the CLI',
      'credentials',
      `\uFEFF[default]\n${keys('A')}`,
      '',
      'A',
    ],
    [
      'the last of repeated keys, unlike the CLI',
      'credentials',
      `[default]\n${keys('B')}[default]\n${keys('A')}`,
      '',
      'A',
    ],
    [
      'a profile beside one with a wrong indentation',
      'config',
      `[default]\n${keys('A')}[profile b]\noutput = json\n${keys('B', ' ')}`,
      '',
      'A',
    ],
    [
      'nobody after a header that is not closed',
      'credentials',
      `[default]\n${keys('A')}[b\n${keys('B')}`,
      '',
      'line 4 of `~/credentials` is neither a `[section]` nor `key = value`',
    ],
    [
      'nobody without a header',
      'credentials',
      keys('A'),
      '',
      'line 1 of `~/credentials` comes before the first section',
    ],
    [
      'nobody if keys continue another value',
      'config',
      `[default]\noutput = json\n${keys('A', ' ')}`,
      '',
      'line 3 of `~/config` is indented, so it continues the value of `output`',
    ],
    [
      'nobody with empty keys',
      'credentials',
      '[default]\naws_access_key_id =\n',
      '',
      '`aws_access_key_id` of the AWS profile `default` is empty',
    ],
  ];
  for (const [title, file, text, profile, expected] of rows)
    it(title, async () => {
      const files = { [`/home/anna/.aws/${file}`]: text };
      const seen = await firstRequest({ AWS_PROFILE: profile }, declare(undefined), files);
      expect(
        / as (\S+) in eu-central-1$/.exec(seen)?.[1] ??
          seen.replace('state/settings: ', '').replace('/home/anna/.aws', '~'),
      ).to.equal(expected);
    });

  it('the keys of the environment despite a damaged file, whose other settings go to no profile', async () => {
    const files = { '/home/anna/.aws/config': '[default]\n[profile b\nendpoint_url = https://b\n' };
    const env = { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's' };
    expect(await firstRequest(env, declare(undefined), files)).to.match(
      /amazonaws\.com\/.* as ENV /,
    );
  });
});

describe('doctor compares the login with that of the AWS CLI:', () => {
  const sso = 'sso_session = corp\nsso_role_name = r\n';
  const token = { AWS_WEB_IDENTITY_TOKEN_FILE: '/token' };
  const rows: [title: string, env: Record<string, string>, config: string, expected?: string][] = [
    ['leftover keys beat an SSO session', {}, keys('A') + sso, 'the SSO session'],
    ['leftover keys beat a web identity', token, keys('A'), 'the web identity'],
    [
      'keys in the config file beat a program',
      {},
      `${keys('A')}credential_process = a\n`,
      'the `credential_process`',
    ],
    ['one login is no difference', {}, sso],
    ['keys in the environment win in both', { AWS_ACCESS_KEY_ID: 'E' }, keys('A') + sso],
  ];
  const state = 'state: {type: s3, bucket: states, key: k, region: r}\n';
  for (const [title, env, config, expected] of rows)
    it(title, async () => {
      const files = {
        '/home/.aws/config': `[default]\n${config}`,
        '/net/inventory.yaml': `hosts: []\nexports: {a: {type: string}}\n${state}`,
        '/web/inventory.yaml':
          'hosts: []\nupstreams: {net: {source: ../net}}\nvars: {a: "${net.a}"}\n',
      };
      for (const cwd of ['/net', '/web']) {
        const system = memorySystem(files, {
          cwd,
          env: { HOME: '/home', AWS_MAX_ATTEMPTS: '1', ...env },
        });
        const { stdout } = await runCommandLine(system, ['doctor', '--json']);
        if (expected === undefined)
          expect(stdout).to.include('"findings"').and.not.include('AWS CLI');
        else
          expect(stdout).to.include(
            `keys of the AWS profile \`default\`, but the AWS CLI uses ${expected}`,
          );
      }
    });
});

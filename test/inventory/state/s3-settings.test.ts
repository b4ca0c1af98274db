/**
 * How an S3 state gets its endpoint and credentials: from the declaration, the environment and the
 * shared AWS files.
 */
import { expect } from 'chai';
import type { S3State } from '../../../src/inventory/state/declaration.js';
import { declare, firstRequest } from '../../support/inventory/s3-state.js';

describe('a state in S3 requests', () => {
  const environment = { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's' };
  const credentials =
    '[default]\naws_access_key_id = FILE\naws_secret_access_key = s\n\n# other\n[ops]\naws_access_key_id=OPS\naws_secret_access_key=s=1\naws_session_token=t\n[half]\naws_access_key_id = HALF\n';
  const config =
    '[default]\nregion = eu-west-1\n[profile ops]\nregion = ap-northeast-1 ; comment\nendpoint_url = https://s3.example.org/\ns3 =\n  addressing_style = path\n[profile sso]\nsso_session = corp\n[profile minio]\nservices = own\naws_access_key_id = MINIO\naws_secret_access_key = s\n[services own]\ns3 =\n  endpoint_url = https://minio.example.org\n';
  const files = { '/home/anna/.aws/credentials': credentials, '/home/anna/.aws/config': config };
  const rows: readonly [string, Readonly<Record<string, string>>, Partial<S3State>, string][] = [
    [
      'AWS by the host name of the bucket',
      environment,
      {},
      'https://states.s3.eu-central-1.amazonaws.com/net/state.json as ENV in eu-central-1',
    ],
    [
      'a bucket with dots in path style',
      environment,
      { bucket: 'my.states' },
      'https://s3.eu-central-1.amazonaws.com/my.states/net/state.json as ENV in eu-central-1',
    ],
    [
      'AWS in China by its own domain',
      environment,
      { region: 'cn-north-1' },
      'https://states.s3.cn-north-1.amazonaws.com.cn/net/state.json as ENV in cn-north-1',
    ],
    [
      'a custom endpoint in path style',
      environment,
      { endpoint: 'https://minio:9000' },
      'https://minio:9000/states/net/state.json as ENV in eu-central-1',
    ],
    [
      'another endpoint by host name, if declared',
      environment,
      { endpoint: 'https://s3.example.org', pathStyle: false },
      'https://states.s3.example.org/net/state.json as ENV in eu-central-1',
    ],
    [
      'AWS by the path, if declared',
      environment,
      { pathStyle: true },
      'https://s3.eu-central-1.amazonaws.com/states/net/state.json as ENV in eu-central-1',
    ],
    [
      'a custom endpoint despite settings for AWS’s own endpoints, and a proxy for other programs',
      {
        ...environment,
        AWS_USE_FIPS_ENDPOINT: 'true',
        AWS_USE_DUALSTACK_ENDPOINT: 'true',
        ALL_PROXY: 'socks5://proxy',
      },
      { endpoint: 'https://minio:9000' },
      'https://minio:9000/states/net/state.json as ENV in eu-central-1',
    ],
    [
      'nothing with half of a web identity',
      { HOME: '/nowhere', AWS_WEB_IDENTITY_TOKEN_FILE: '/token' },
      {},
      'state/settings: `AWS_WEB_IDENTITY_TOKEN_FILE` is set, but `AWS_ROLE_ARN` is not',
    ],
    [
      'with the session token',
      { ...environment, AWS_SESSION_TOKEN: 't' },
      {},
      'https://states.s3.eu-central-1.amazonaws.com/net/state.json as ENV in eu-central-1 with token',
    ],
    [
      'in the region of the environment',
      { ...environment, AWS_REGION: 'us-east-2', AWS_DEFAULT_REGION: 'x' },
      { region: undefined },
      'https://states.s3.us-east-2.amazonaws.com/net/state.json as ENV in us-east-2',
    ],
    [
      'at the endpoint of the environment',
      { ...environment, AWS_ENDPOINT_URL: 'https://x', AWS_ENDPOINT_URL_S3: 'https://minio:9000/' },
      { region: undefined },
      'https://minio:9000/states/net/state.json as ENV in eu-west-1',
    ],
    [
      'as the default profile',
      {},
      { region: undefined },
      'https://states.s3.eu-west-1.amazonaws.com/net/state.json as FILE in eu-west-1',
    ],
    [
      'as the profile of AWS_PROFILE',
      { AWS_PROFILE: 'ops' },
      { region: undefined },
      'https://s3.example.org/states/net/state.json as OPS in ap-northeast-1 with token',
    ],
    [
      'with the keys of the environment before AWS_PROFILE',
      { ...environment, AWS_PROFILE: 'ops' },
      { endpoint: 'https://h' },
      'https://h/states/net/state.json as ENV in eu-central-1',
    ],
    [
      'as the declared profile, which overrides the environment',
      environment,
      { profile: 'ops' },
      'https://s3.example.org/states/net/state.json as OPS in eu-central-1 with token',
    ],
    [
      'at the endpoint in the `services` of the declared profile',
      {},
      { profile: 'minio' },
      'https://minio.example.org/states/net/state.json as MINIO in eu-central-1',
    ],
    [
      'nothing without credentials',
      { HOME: '/nowhere' },
      {},
      'state/settings: no S3 credentials found in the environment, the profile `default` of `/nowhere/.aws/credentials` and `/nowhere/.aws/config`, a web identity token, container credentials, or the instance metadata (disabled)',
    ],
    [
      'nothing with half of the credentials',
      { AWS_ACCESS_KEY_ID: 'ENV' },
      {},
      'state/settings: `AWS_ACCESS_KEY_ID` is set, but `AWS_SECRET_ACCESS_KEY` is not',
    ],
    [
      'nothing with half of a profile',
      { AWS_PROFILE: 'half' },
      {},
      'state/settings: the AWS profile `half` gives no credentials: Could not resolve credentials using profile: [half] in configuration/credentials file(s).',
    ],
    [
      'nothing for an unknown profile',
      {},
      { profile: 'prod' },
      'state/settings: unknown AWS profile `prod`: it is not in `/home/anna/.aws/credentials` or `/home/anna/.aws/config`',
    ],
    [
      'nothing for a profile that needs a login',
      {},
      { profile: 'sso' },
      'state/settings: the AWS profile `sso` gives no credentials: its settings are incomplete',
    ],
    [
      'nothing without a region',
      { ...environment, HOME: '/nowhere' },
      { region: undefined },
      'state/settings: the region of bucket `states` is not set',
    ],
  ];
  for (const [title, env, declaration, expected] of rows) {
    it(title, async () => {
      expect(await firstRequest(env, declare(undefined, declaration), files)).to.equal(expected);
    });
  }

  it('with the profile in the files that the environment names', async () => {
    const env = { AWS_SHARED_CREDENTIALS_FILE: '/etc/keys', AWS_CONFIG_FILE: '/etc/config' };
    expect(
      await firstRequest(env, declare(undefined, { region: undefined }), {
        '/etc/keys': credentials,
        '/etc/config': config,
      }),
    ).to.equal('https://states.s3.eu-west-1.amazonaws.com/net/state.json as FILE in eu-west-1');
  });
});

/** The ways to log in to AWS, and to reach it, against one mock of all its services on loopback. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import type { S3State } from '../../../src/inventory/state/declaration.js';
import { temporaryFolder } from '../../support/ansible.js';
import { declare, open, summarizeResult } from '../../support/inventory/s3-state.js';

const Expiration = '2999-01-01T00:00:00Z';
const keysOf = (AccessKeyId: string): string =>
  JSON.stringify({ Version: 1, AccessKeyId, SecretAccessKey: 's', Token: 't', Expiration });

/** The content of the state is the access key that signed the request. */
function answer(request: IncomingMessage, body: string): string | undefined {
  const { pathname } = new URL(request.url ?? '', 'http://mock');
  const signer = /Credential=([^/]+)/.exec(request.headers.authorization ?? '')?.[1];
  const form = new URLSearchParams(body);
  const action = form.get('Action');
  if (action !== null) {
    const key = `${form.get('RoleArn')?.split(':').at(-1) ?? ''}-via-${signer ?? form.get('WebIdentityToken') ?? ''}`;
    return `<${action}Response><${action}Result><Credentials><AccessKeyId>${key}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>${Expiration}</Expiration></Credentials></${action}Result></${action}Response>`;
  }
  if (pathname === '/federation/credentials')
    return JSON.stringify({
      roleCredentials: {
        accessKeyId: `SSO-${String(request.headers['x-amz-sso_bearer_token'])}`,
        secretAccessKey: 's',
        sessionToken: 't',
        expiration: Date.parse(Expiration),
      },
    });
  if (pathname === '/token') return JSON.stringify({ accessToken: 'renewed', expiresIn: 3600 });
  if (pathname === '/container') return keysOf(`CONTAINER-${request.headers.authorization ?? ''}`);
  if (pathname.startsWith('/latest/'))
    return pathname.endsWith('/role') ? keysOf('INSTANCE') : 'role';
  return request.url?.startsWith('http:') === true ? 'proxied' : signer;
}

function serve(request: IncomingMessage, response: ServerResponse): void {
  let body = '';
  request.on('data', (chunk) => (body += String(chunk)));
  request.on('end', () => response.writeHead(200, { etag: '"1"' }).end(answer(request, body)));
}

describe('a state in S3 is read', () => {
  const servers: Pick<Server, 'close' | 'closeAllConnections'>[] = [];
  const listen = async (server: Server): Promise<number> => {
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return (server.address() as AddressInfo).port;
  };
  let url = '';
  before(async () => (url = `http://127.0.0.1:${await listen(createServer(serve))}`));
  after(() => {
    for (const server of servers) {
      server.closeAllConnections();
      server.close();
    }
  });

  /** In `variables` and `files`, URL and HOME stand for the mock and the home folder. */
  async function read(
    variables: Record<string, string>,
    files: Record<string, string> = {},
    fields: Partial<S3State> = {},
  ): Promise<string> {
    const home = temporaryFolder('aws');
    const fill = (text: string): string => text.replaceAll('URL', url).replaceAll('HOME', home);
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(home, name)), { recursive: true });
      writeFileSync(join(home, name), fill(text));
    }
    const env = {
      HOME: home,
      AWS_ENDPOINT_URL: url,
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_EC2_METADATA_SERVICE_ENDPOINT: url,
      AWS_MAX_ATTEMPTS: '1',
      ...Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, fill(value)])),
    };
    const backend = open(overlay(nodeSystem, { env }), declare(undefined, fields));
    return summarizeResult(await backend.state(false).read()).replaceAll(home, '~');
  }

  const keys = { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's' };
  const role = 'role_arn = arn:aws:iam::1:deploy\n';
  const base = 'aws_access_key_id = BASE\naws_secret_access_key = s\n';
  const config = (text: string): Record<string, string> => ({
    '.aws/config': `[default]\n${text}`,
  });
  const sso = config(
    'sso_session = corp\nsso_account_id = 1\nsso_role_name = r\n[sso-session corp]\nsso_region = eu-west-1\nsso_start_url = URL\n',
  );
  const ssoCache = `.aws/sso/cache/${createHash('sha1').update('corp').digest('hex')}.json`;
  const rows: [string, Record<string, string>, Record<string, string>, string][] = [
    [
      'as an assumed role, not with the keys of its profile',
      {},
      config(`${role}source_profile = default\n${base}`),
      'present deploy-via-BASE',
    ],
    [
      'not at all if a role has no source',
      {},
      config(role + base),
      'state/settings: the AWS profile `default` has `role_arn`, so it needs exactly one of `source_profile`, `credential_source`, `web_identity_token_file`',
    ],
    [
      'with a web identity',
      { AWS_ROLE_ARN: 'arn:aws:iam::1:ci', AWS_WEB_IDENTITY_TOKEN_FILE: 'HOME/token' },
      { token: 'jwt' },
      'present ci-via-jwt',
    ],
    [
      'with a session of SSO',
      {},
      { ...sso, [ssoCache]: JSON.stringify({ accessToken: 'a', expiresAt: Expiration }) },
      'present SSO-a',
    ],
    [
      'with a `credential_process`',
      {},
      { ...config('credential_process = cat HOME/keys\n'), keys: keysOf('PROCESS') },
      'present PROCESS',
    ],
    [
      'not as the instance if a `credential_process` fails',
      { AWS_EC2_METADATA_DISABLED: 'false' },
      config('credential_process = sh -c "echo locked >&2; exit 1" hunter2\n'),
      'state/settings: the AWS profile `default` gives no credentials: `credential_process` failed: locked',
    ],
    [
      'with a `credential_process` that reads its input, and has `#` in an argument',
      {},
      {
        ...config('credential_process = sh HOME/login #ops "a ;b" # comment\n'),
        login: `read code; printf '${keysOf('%s')}' "$(echo "$#$1$2" | tr -d ' ')"`,
      },
      'present 2#opsa;b',
    ],
    [
      'not through the instance’s role if the metadata service is disabled',
      {},
      config(
        `${role}source_profile = base\n[profile base]\n${role}credential_source = Ec2InstanceMetadata\n`,
      ),
      'state/settings: the AWS profile `base` needs the instance metadata, but `AWS_EC2_METADATA_DISABLED` is set',
    ],
    [
      'as an assumed role at a custom endpoint, despite the setting for FIPS',
      { AWS_USE_FIPS_ENDPOINT: 'true' },
      config(`${role}source_profile = default\n${base}`),
      'present deploy-via-BASE',
    ],
    [
      'with the credentials of a container',
      {
        AWS_CONTAINER_CREDENTIALS_FULL_URI: 'URL/container',
        AWS_CONTAINER_AUTHORIZATION_TOKEN: 'a',
      },
      {},
      'present CONTAINER-a',
    ],
    [
      'with the role of the instance',
      { AWS_EC2_METADATA_DISABLED: 'false' },
      {},
      'present INSTANCE',
    ],
    ['through `HTTP_PROXY`', { ...keys, HTTP_PROXY: 'URL' }, {}, 'present proxied'],
    [
      'directly if `NO_PROXY` names the host',
      { ...keys, HTTP_PROXY: 'URL', NO_PROXY: 'example.org, 127.0.0.1' },
      {},
      'present ENV',
    ],
  ];
  for (const [title, variables, files, expected] of rows)
    it(title, async () => {
      expect(await read(variables, files)).to.equal(expected);
    });

  it('not at all if the metadata service is silent, and the message lists the places', async () => {
    const port = await listen(createServer(() => undefined));
    expect(
      await read({
        AWS_EC2_METADATA_DISABLED: 'false',
        AWS_EC2_METADATA_SERVICE_ENDPOINT: `http://127.0.0.1:${port}`,
        AWS_METADATA_SERVICE_TIMEOUT: '0.05',
      }),
    ).to.equal(
      'state/settings: no S3 credentials found in the environment, the profile `default` of `~/.aws/credentials` and `~/.aws/config`, a web identity token, container credentials, or the instance metadata (no response within 0.05 s)',
    );
  });

  it('not at all if the endpoint of a container is silent, and the message names the time', async () => {
    const port = await listen(createServer(() => undefined));
    expect(
      await read({
        AWS_CONTAINER_CREDENTIALS_FULL_URI: `http://127.0.0.1:${port}`,
        AWS_METADATA_SERVICE_TIMEOUT: '0.05',
      }),
    ).to.equal(
      'state/unreachable: the endpoint for container credentials failed: no response within 0.05 s',
    );
  });

  it('with a renewed token of SSO, and without a warning', async () => {
    const token = {
      accessToken: 'a',
      expiresAt: '2020-01-01T00:00:00Z',
      refreshToken: 'r',
      clientId: 'c',
      clientSecret: 's',
    };
    const warnings: unknown[] = [];
    const { warn } = console;
    console.warn = (text) => warnings.push(text);
    const result = await read({}, { ...sso, [ssoCache]: JSON.stringify(token) }).finally(
      () => (console.warn = warn),
    );
    expect([result, ...warnings]).to.deep.equal(['present SSO-renewed']);
  });

  it('not at all if the proxy refuses a tunnel, and the message names the proxy', async () => {
    const proxy = createServer().on('connect', (_, socket) =>
      socket.end('HTTP/1.1 403 Forbidden\r\n\r\n'),
    );
    const HTTPS_PROXY = `127.0.0.1:${await listen(proxy)}`;
    expect(
      await read({ ...keys, AWS_ENDPOINT_URL: url.replace('http', 'https'), HTTPS_PROXY }),
    ).to.match(
      /^state\/unreachable: .* the proxy did not open a connection to 127.0.0.1:\d+ \(403\)$/,
    );
  });

  it('through `HTTPS_PROXY`, if `AWS_CA_BUNDLE` vouches for the server', async () => {
    const folder = temporaryFolder('certificate');
    const request =
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert -subj /CN=mock -addext subjectAltName=IP:127.0.0.1';
    execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'ignore' });
    const [key, cert] = ['key', 'cert'].map((name) => readFileSync(join(folder, name)));
    const port = await listen(createSecureServer({ key, cert }, serve));
    const tunnels: string[] = [];
    const proxy = createServer().on('connect', ({ url: target = '' }, socket) => {
      tunnels.push(target);
      const upstream = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
      for (const end of [socket, upstream]) end.on('error', () => undefined);
      socket.pipe(upstream).pipe(socket);
    });
    const direct = { ...keys, AWS_ENDPOINT_URL: `https://127.0.0.1:${port}` };
    const trusting = { ...direct, AWS_CA_BUNDLE: join(folder, 'cert') };
    expect(await read(direct)).to.match(/^state\/unreachable: .* certificate$/);
    expect(await read(trusting)).to.equal('present ENV');
    expect(await read({ ...trusting, HTTPS_PROXY: `127.0.0.1:${await listen(proxy)}` })).to.equal(
      'present ENV',
    );
    expect(tunnels).to.deep.equal([`127.0.0.1:${port}`]);
  });
});

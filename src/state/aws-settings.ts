/**
 * The region, endpoint and credentials for an S3-compatible service. Like the AWS tools, it uses the declaration first,
 * then the environment, then the profile in the shared credentials and config files. Files are read only if needed.
 */
import { join } from 'node:path';
import type { System } from '../platform/system.js';
import { decodeLeniently } from '../source/decode.js';
import { isHttpUrl } from '../text/http-url.js';
import type { S3State } from './declaration.js';
import type { StateFault } from './slot.js';

export interface AwsSettings {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken: string | undefined;
  readonly region: string;
  /** URL without a trailing slash; undefined for AWS. */
  readonly endpoint: string | undefined;
}

/** Section → setting → value, as in an INI file of the AWS tools. */
type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Profile settings that obtain credentials from a program or another service. */
const unsupported = [
  'credential_process',
  'sso_session',
  'sso_start_url',
  'role_arn',
  'web_identity_token_file',
  'credential_source',
  'login_session',
];

interface Profile {
  readonly name: string;
  /** The settings from both files; the credentials file takes precedence. */
  readonly settings: ReadonlyMap<string, string>;
  readonly exists: boolean;
  readonly files: readonly string[];
}

export function awsSettings(system: System, declaration: S3State): AwsSettings | StateFault {
  const { env } = system;
  let cachedProfile: Profile | undefined;
  const profile = (): Profile =>
    (cachedProfile ??= readProfile(
      system,
      declaration.profile ??
        nonEmpty(env.AWS_PROFILE) ??
        nonEmpty(env.AWS_DEFAULT_PROFILE) ??
        'default',
    ));
  const credentials = credentialsOf(system, declaration, profile);
  if ('code' in credentials) return credentials;
  const endpoint =
    declaration.endpoint ??
    nonEmpty(env.AWS_ENDPOINT_URL_S3) ??
    nonEmpty(env.AWS_ENDPOINT_URL) ??
    profile().settings.get('endpoint_url');
  if (endpoint !== undefined && !isHttpUrl(endpoint))
    return {
      code: 'state/settings',
      message: `invalid endpoint URL \`${endpoint}\``,
      help: 'write it as `https://HOST` or `http://HOST:PORT`',
    };
  const region =
    declaration.region ??
    nonEmpty(env.AWS_REGION) ??
    nonEmpty(env.AWS_DEFAULT_REGION) ??
    profile().settings.get('region') ??
    (endpoint === undefined ? undefined : 'us-east-1');
  if (region === undefined)
    return {
      code: 'state/settings',
      message: `the region of bucket \`${declaration.bucket}\` is not set`,
      help: 'add `region` to `state`, or set `AWS_REGION`',
    };
  return { ...credentials, region, endpoint: endpoint?.replace(/\/+$/, '') };
}

type Credentials = Pick<AwsSettings, 'accessKeyId' | 'secretAccessKey' | 'sessionToken'>;

function credentialsOf(
  { env }: System,
  declaration: S3State,
  profile: () => Profile,
): Credentials | StateFault {
  const id = nonEmpty(env.AWS_ACCESS_KEY_ID);
  const secret = nonEmpty(env.AWS_SECRET_ACCESS_KEY);
  // A profile that the inventory names takes precedence over the keys in the environment.
  if (declaration.profile === undefined) {
    if (id !== undefined && secret !== undefined)
      return {
        accessKeyId: id,
        secretAccessKey: secret,
        sessionToken: nonEmpty(env.AWS_SESSION_TOKEN),
      };
    if (id !== undefined || secret !== undefined) {
      const [presentName, missing] =
        id === undefined
          ? ['AWS_SECRET_ACCESS_KEY', 'AWS_ACCESS_KEY_ID']
          : ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'];
      return {
        code: 'state/settings',
        message: `\`${presentName}\` is set, but \`${missing}\` is not`,
      };
    }
  }
  return credentialsIn(
    profile(),
    declaration.profile !== undefined || nonEmpty(env.AWS_PROFILE) !== undefined,
  );
}

function credentialsIn(
  { name, settings, exists, files }: Profile,
  isNamed: boolean,
): Credentials | StateFault {
  const accessKeyId = settings.get('aws_access_key_id');
  const secretAccessKey = settings.get('aws_secret_access_key');
  if (accessKeyId !== undefined && secretAccessKey !== undefined)
    return { accessKeyId, secretAccessKey, sessionToken: settings.get('aws_session_token') };
  const fileList = files.map((file) => `\`${file}\``).join(' and ');
  if (!exists) {
    const message = isNamed
      ? `unknown AWS profile \`${name}\`: it is not in ${fileList}`
      : `no S3 credentials found in the environment or in ${fileList}`;
    return {
      code: 'state/settings',
      message,
      help: 'set `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, or add `profile` to `state`',
    };
  }
  const method = unsupported.find((setting) => settings.has(setting));
  if (method !== undefined) {
    return {
      code: 'state/settings',
      message: `the AWS profile \`${name}\` uses \`${method}\`, which is not supported`,
      help: `run \`eval "$(aws configure export-credentials --profile ${name} --format env)"\` first`,
    };
  }
  return {
    code: 'state/settings',
    message: `the AWS profile \`${name}\` has no \`${accessKeyId === undefined ? 'aws_access_key_id' : 'aws_secret_access_key'}\` in ${fileList}`,
  };
}

function readProfile(system: System, name: string): Profile {
  const { env } = system;
  const home = nonEmpty(env.HOME) ?? '';
  const files = [
    nonEmpty(env.AWS_SHARED_CREDENTIALS_FILE) ?? join(home, '.aws', 'credentials'),
    nonEmpty(env.AWS_CONFIG_FILE) ?? join(home, '.aws', 'config'),
  ];
  const [credentials, config] = files.map((path) => sectionsOf(system, path));
  const inCredentials = credentials?.get(name);
  const inConfig =
    config?.get(name === 'default' ? 'default' : `profile ${name}`) ??
    (name === 'default' ? config?.get('profile default') : undefined);
  return {
    name,
    settings: new Map([...(inConfig ?? []), ...(inCredentials ?? [])]),
    exists: inCredentials !== undefined || inConfig !== undefined,
    files,
  };
}

function sectionsOf(system: System, path: string): Sections {
  const read = system.readFile(path);
  return 'failure' in read ? new Map() : parseSections(decodeLeniently(read.bytes));
}

/**
 * Parses the settings of each section. Skips nested settings, which are indented below a key that
 * has no value.
 */
function parseSections(text: string): Sections {
  const sections = new Map<string, Map<string, string>>();
  let section: Map<string, string> | undefined;
  for (const line of text.split(/\r?\n/)) {
    if (/^\s*(?:[#;]|$)/.test(line)) continue;
    const header = /^\s*\[\s*([^\]]*?)\s*\]/.exec(line)?.[1]?.replace(/\s+/g, ' ');
    if (header !== undefined) {
      section = sections.get(header) ?? new Map<string, string>();
      sections.set(header, section);
      continue;
    }
    const [, key, value] = /^([^=\s][^=]*?)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    if (key !== undefined && value !== undefined && value !== '')
      section?.set(key.toLowerCase(), value.replace(/\s+[#;].*$/, ''));
  }
  return sections;
}

/** Empty variables count as unset, as in the AWS tools. */
function nonEmpty(value: string | undefined): string | undefined {
  return value === '' ? undefined : value;
}

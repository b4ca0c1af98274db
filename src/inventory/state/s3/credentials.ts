/**
 * Chooses the SDK's provider of credentials, and explains its failure. The SDK's default chain is not enough: it prefers
 * `AWS_PROFILE` to keys in the environment, unlike the AWS CLI, and goes on to another identity if a profile fails.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import { shellWord } from '../../../base/text/shell-word.js';
import { shorten } from '../../../base/text/shorten.js';
import type { StateFault } from '../slot.js';
import type { S3ClientConfig } from './sdk-exports.js';
import type { AwsSession } from './session.js';
import { NoResponseError, type Transport } from './transport.js';

export type Credentials = NonNullable<S3ClientConfig['credentials']>;

/** Two requests to a metadata service that does not answer must end well within three seconds. */
const metadataMilliseconds = 750;
const roleSources = ['source_profile', 'credential_source', 'web_identity_token_file'];
const loginSettings =
  /^(?:aws_access_key_id|aws_secret_access_key|role_arn|credential_process|login_session|sso_\w+)$/;

const ignore = (): undefined => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

export function chooseCredentials(
  session: AwsSession,
  requestHandler: Transport,
): Result<Credentials, StateFault> {
  const { sdk, env, profile } = session;
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
  } = env;
  if (profile.namedBy !== 'state' && (accessKeyId ?? secretAccessKey) !== undefined) {
    if (accessKeyId !== undefined && secretAccessKey !== undefined)
      return ok({
        accessKeyId,
        secretAccessKey,
        ...(sessionToken !== undefined && { sessionToken }),
      });
    const names = ['`AWS_ACCESS_KEY_ID`', '`AWS_SECRET_ACCESS_KEY`'];
    const [present = '', missing = ''] = accessKeyId === undefined ? names.reverse() : names;
    return fail({ code: 'state/settings', message: `${present} is set, but ${missing} is not` });
  }
  const flaw = findProfileFlaw(session);
  if (flaw !== undefined)
    return fail({ code: 'state/settings', message: flaw, help: adviseOnProfile(session) });
  const options = { logger, clientConfig: { requestHandler, defaultsMode: 'standard' } as const };
  if (hasLogin(session))
    return ok(
      sdk.fromIni({ ...options, mfaCodeProvider: (device) => askForCode(session, device) }),
    );
  const seconds = Number(env.AWS_METADATA_SERVICE_TIMEOUT);
  const limits = { timeout: seconds > 0 ? seconds * 1000 : metadataMilliseconds, maxRetries: 0 };
  return ok(sdk.defaultProvider({ ...options, ...(!isInContainer(session) && limits) }));
}

function hasLogin({ profile }: AwsSession): boolean {
  return Object.keys(profile.settings ?? {}).some((key) => loginSettings.test(key));
}

function isInContainer({ env }: AwsSession): boolean {
  return (
    (env.AWS_CONTAINER_CREDENTIALS_FULL_URI ?? env.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI) !==
    undefined
  );
}

/** The mistakes after which the SDK would act as another user. */
function findProfileFlaw({
  profile: { name, namedBy, settings },
  files,
}: AwsSession): string | undefined {
  if (settings === undefined)
    return namedBy === undefined || name === 'default'
      ? undefined
      : `unknown AWS profile \`${name}\`: it is not in \`${files.join('` or `')}\``;
  if (settings.role_arn === undefined || roleSources.filter((key) => key in settings).length === 1)
    return undefined;
  return `the AWS profile \`${name}\` has \`role_arn\`, so it needs exactly one of \`${roleSources.join('`, `')}\``;
}

async function askForCode({ system }: AwsSession, device: string): Promise<string> {
  const answer = await system.machine().secrets.prompt(`MFA code for ${device}: `);
  if ('bytes' in answer) return Buffer.from(answer.bytes).toString().trim();
  throw new Error(`it needs an MFA code, but ${answer.reason}`);
}

/** Explains why the provider gave no credentials. */
export function explainCredentials(session: AwsSession, error: Error): StateFault {
  const { env, profile } = session;
  // The SDK stumbles over a missing section, such as the `sso-session` that a profile names.
  const message = error instanceof TypeError ? 'its settings are incomplete' : error.message;
  // The command line of a `credential_process` may contain a secret.
  const detail = shorten(
    message
      .replace(/^Command failed: .*/, '`credential_process` failed')
      .replace(/\s*\n\s*(?=\S)/g, ': ')
      .trim(),
    500,
  );
  const code = error instanceof NoResponseError ? 'state/unreachable' : 'state/settings';
  if (hasLogin(session))
    return {
      code,
      message: `the AWS profile \`${profile.name}\` gives no credentials: ${detail}`,
      help: adviseOnProfile(session),
    };
  if (env.AWS_WEB_IDENTITY_TOKEN_FILE !== undefined && env.AWS_ROLE_ARN !== undefined)
    return {
      code,
      message: `the role \`${env.AWS_ROLE_ARN}\` cannot be assumed: ${detail}`,
      help: 'check `AWS_WEB_IDENTITY_TOKEN_FILE`, and the trust policy of the role',
    };
  return {
    code,
    message: `no S3 credentials found in ${listPlaces(session)}`,
    help:
      profile.namedBy === 'state'
        ? adviseOnProfile(session)
        : 'set `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, or add `profile` to `state`',
  };
}

function listPlaces(session: AwsSession): string {
  const { env, profile, files } = session;
  const isDisabled = !['false', '', undefined].includes(env.AWS_EC2_METADATA_DISABLED);
  const metadata = `the instance metadata${isDisabled ? ' (disabled)' : ''}`;
  return [
    ...(profile.namedBy === 'state' ? [] : ['the environment']),
    `the profile \`${profile.name}\` of \`${files.join('` and `')}\``,
    'a web identity token',
    isInContainer(session)
      ? 'or the endpoint for container credentials, which failed'
      : `container credentials, or ${metadata}`,
  ].join(', ');
}

function adviseOnProfile({ env, profile: { name, namedBy, settings = {} } }: AwsSession): string {
  const advice = Object.keys(settings).some((key) => key.startsWith('sso_'))
    ? `run \`aws sso login --profile ${shellWord(name)}\``
    : `correct the profile until \`aws sts get-caller-identity --profile ${shellWord(name)}\` succeeds`;
  return namedBy === 'state' && env.AWS_ACCESS_KEY_ID !== undefined
    ? `${advice}; to use the keys in the environment instead, remove \`profile\` from \`state\``
    : advice;
}

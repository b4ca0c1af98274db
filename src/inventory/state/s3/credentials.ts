/**
 * Chooses the SDK's provider of credentials, and explains its failure. The SDK's default chain is not enough: it prefers
 * `AWS_PROFILE` to keys in the environment, unlike the AWS CLI, and goes on to another identity if a profile fails.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import { shellWord } from '../../../base/text/shell-word.js';
import { shorten } from '../../../base/text/shorten.js';
import type { StateFault } from '../slot.js';
import { findLogin, findLoginFlaw, isInContainer, isMetadataDisabled } from './find-login.js';
import type { S3ClientConfig } from './sdk-exports.js';
import type { AwsSession } from './session.js';
import { NoResponseError, type Transport } from './transport.js';

type Credentials = NonNullable<S3ClientConfig['credentials']>;

/** A custom endpoint has no variants for FIPS or IPv6. The AWS CLI ignores these settings then, but the SDK fails. */
export const withoutVariants = { useFipsEndpoint: false, useDualstackEndpoint: false };

const ignore = (): undefined => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

export function chooseCredentials(
  session: AwsSession,
  requestHandler: Transport,
): Result<Credentials, StateFault> {
  const { env, profile } = session;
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
  const flaw = findLoginFlaw(session);
  if (flaw !== undefined)
    return fail({ code: 'state/settings', message: flaw, help: adviseOnProfile(session) });
  return ok(createProvider(session, requestHandler));
}

function createProvider(session: AwsSession, requestHandler: Transport): Credentials {
  const { sdk, env, profile } = session;
  const endpoint =
    env.AWS_ENDPOINT_URL_STS ?? env.AWS_ENDPOINT_URL ?? profile.settings?.endpoint_url;
  const options = {
    logger,
    clientConfig: {
      requestHandler,
      defaultsMode: 'standard' as const,
      ...(endpoint !== undefined && withoutVariants),
    },
    ...findPatience(session),
  };
  switch (findLogin(session)) {
    case 'profile':
      return sdk.fromIni({ ...options, mfaCodeProvider: (device) => askForCode(session, device) });
    case 'web-identity':
      return sdk.fromTokenFile(options);
    case 'container':
      return sdk.fromHttp(options);
    case 'instance':
      return isMetadataDisabled(session)
        ? () => Promise.reject(new Error('disabled'))
        : sdk.fromInstanceMetadata(options);
  }
}

/** The limits of the AWS CLI for the container's endpoint, and for a metadata service that may not exist at all. */
function findPatience(session: AwsSession): { timeout: number; maxRetries: number } {
  const { env, profile } = session;
  const read = (key: string): number | undefined => {
    const value = Number(env[`AWS_${key.toUpperCase()}`] ?? profile.settings?.[key]);
    return value > 0 ? value : undefined;
  };
  const [seconds, attempts] = isInContainer(session) ? [2, 3] : [1, 1];
  return {
    timeout: (read('metadata_service_timeout') ?? seconds) * 1000,
    maxRetries: Math.ceil(read('metadata_service_num_attempts') ?? attempts) - 1,
  };
}

async function askForCode({ system }: AwsSession, device: string): Promise<string> {
  const answer = await system.machine().secrets.prompt(`MFA code for ${device}: `);
  if ('bytes' in answer) return Buffer.from(answer.bytes).toString().trim();
  throw new Error(`it needs an MFA code, but ${answer.reason}`);
}

/** Explains why the provider gave no credentials. */
export function explainCredentials(session: AwsSession, error: Error): StateFault {
  const { env, profile } = session;
  const isSlow = String(error).includes('TimeoutError');
  const detail = isSlow
    ? `no response within ${findPatience(session).timeout / 1000} s`
    : describeError(error);
  const code = error instanceof NoResponseError ? 'state/unreachable' : 'state/settings';
  const waitLonger = 'set `AWS_METADATA_SERVICE_TIMEOUT` to more seconds';
  switch (findLogin(session)) {
    case 'profile':
      return {
        code,
        message: `the AWS profile \`${profile.name}\` gives no credentials: ${detail}`,
        help: isSlow ? waitLonger : adviseOnProfile(session),
      };
    case 'web-identity':
      return {
        code,
        message: `the role \`${env.AWS_ROLE_ARN ?? ''}\` cannot be assumed: ${detail}`,
        help: 'check `AWS_WEB_IDENTITY_TOKEN_FILE`, and the trust policy of the role',
      };
    case 'container':
      return {
        code: isSlow ? 'state/unreachable' : code,
        message: `the endpoint for container credentials failed: ${detail}`,
        help: isSlow
          ? waitLonger
          : 'check the role of the container, and the variables `AWS_CONTAINER_…`',
      };
    case 'instance': {
      const advice =
        profile.namedBy === 'state'
          ? adviseOnProfile(session)
          : 'set `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, or add `profile` to `state`';
      return {
        code,
        message: `no S3 credentials found in ${listPlaces(session)} (${detail})`,
        help: isSlow ? `${advice}; on an EC2 instance, ${waitLonger}` : advice,
      };
    }
  }
}

function describeError(error: Error): string {
  // The SDK stumbles over a missing section, such as the `sso-session` that a profile names.
  if (error instanceof TypeError) return 'its settings are incomplete';
  const lines = error.message.split('\n').map((line) => line.trim());
  return shorten(lines.filter((line) => line !== '').join(': '), 500);
}

function listPlaces({ profile, credentialsFile, configFile }: AwsSession): string {
  return [
    ...(profile.namedBy === 'state' ? [] : ['the environment']),
    `the profile \`${profile.name}\` of \`${credentialsFile.path}\` and \`${configFile.path}\``,
    'a web identity token, container credentials, or the instance metadata',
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

/**
 * Finds the settings with which the AWS CLI logs in as someone else than we do.
 * Loads late: only `doctor` asks, and only for a state in S3.
 */
import type { System } from '../../../base/platform/system.js';
import { readAwsSettings } from './aws-settings.js';

interface LoginDifference {
  readonly message: string;
  readonly help: string;
}

const logins = {
  sharedKeys: 'the access keys',
  configKeys: 'the access keys',
  process: 'the `credential_process`',
  sso: 'the SSO session',
  session: 'the `login_session`',
  webIdentity: 'the web identity of `AWS_WEB_IDENTITY_TOKEN_FILE`',
} as const;

type Login = keyof typeof logins;

/** Keys in the environment and a profile's role come before these, in both orders. */
const ourOrder: readonly Login[] = ['sharedKeys', 'configKeys', 'process', 'sso', 'session'];
const cliOrder: readonly Login[] = [
  'webIdentity',
  'sso',
  'sharedKeys',
  'session',
  'process',
  'configKeys',
];

export function compareLoginWithCli(
  system: System,
  declaredProfile: string | undefined,
): LoginDifference | undefined {
  const { env, profile, credentialsFile } = readAwsSettings(system, declaredProfile);
  const { name, namedBy, settings = {} } = profile;
  const usesEnvironment = namedBy !== 'state';
  if ((usesEnvironment && env.AWS_ACCESS_KEY_ID !== undefined) || 'role_arn' in settings)
    return undefined;
  const hasSharedKeys = Boolean(credentialsFile.sections.get(name)?.settings.aws_access_key_id);
  const isPresent: Record<Login, boolean> = {
    sharedKeys: hasSharedKeys,
    configKeys: !hasSharedKeys && 'aws_access_key_id' in settings,
    process: 'credential_process' in settings,
    sso: 'sso_role_name' in settings,
    session: 'login_session' in settings,
    webIdentity: usesEnvironment && env.AWS_WEB_IDENTITY_TOKEN_FILE !== undefined,
  };
  const [ours, theirs] = [ourOrder, cliOrder].map((order) =>
    order.find((login) => isPresent[login]),
  );
  if (ours === undefined || theirs === undefined || ours === theirs) return undefined;
  return {
    message: `S3 is accessed with ${logins[ours]} of the AWS profile \`${name}\`, but the AWS CLI uses ${logins[theirs]}`,
    help: `to use the same identity as the AWS CLI, remove ${logins[ours]} from the profile`,
  };
}

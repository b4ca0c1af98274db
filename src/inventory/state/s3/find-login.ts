/** Which login applies without keys in the environment, and the mistakes after which it would be someone else's. */
import { loginSettings } from './aws-files.js';
import { findProfile, type AwsSettings } from './aws-settings.js';

const roleSources = ['source_profile', 'credential_source', 'web_identity_token_file'];

export function findLogin(aws: AwsSettings): 'profile' | 'web-identity' | 'container' | 'instance' {
  if (Object.keys(aws.profile.settings ?? {}).some((key) => loginSettings.test(key)))
    return 'profile';
  if (aws.env.AWS_WEB_IDENTITY_TOKEN_FILE !== undefined) return 'web-identity';
  return isInContainer(aws) ? 'container' : 'instance';
}

export function isInContainer({ env }: AwsSettings): boolean {
  return (
    (env.AWS_CONTAINER_CREDENTIALS_FULL_URI ?? env.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI) !==
    undefined
  );
}

export function isMetadataDisabled({ env }: AwsSettings): boolean {
  return !['false', '', undefined].includes(env.AWS_EC2_METADATA_DISABLED?.toLowerCase());
}

export function findLoginFlaw(aws: AwsSettings): string | undefined {
  const { credentialsFile, configFile, profile } = aws;
  const { name, namedBy, settings } = profile;
  const flaw =
    credentialsFile.flaw ??
    configFile.flaw ??
    findRoleFlaw(aws) ??
    (findLogin(aws) === 'profile' ? undefined : findReasonToStop(aws));
  if (flaw !== undefined || settings !== undefined || namedBy === undefined || name === 'default')
    return flaw;
  return `unknown AWS profile \`${name}\`: it is not in \`${credentialsFile.path}\` or \`${configFile.path}\``;
}

/** Checks the profile, and those from which it assumes a role. */
function findRoleFlaw(aws: AwsSettings): string | undefined {
  const names = new Set([aws.profile.name]);
  for (const name of names) {
    const { settings = {}, flaw } = findProfile(aws, name) ?? {};
    if (flaw !== undefined) return flaw;
    // A source with keys is used as it is.
    if (!settings.role_arn || (name !== aws.profile.name && settings.aws_access_key_id)) break;
    if (roleSources.filter((key) => settings[key]).length !== 1)
      return `the AWS profile \`${name}\` has \`role_arn\`, so it needs exactly one of \`${roleSources.join('`, `')}\``;
    if (settings.credential_source === 'Ec2InstanceMetadata' && isMetadataDisabled(aws))
      return `the AWS profile \`${name}\` needs the instance metadata, but \`AWS_EC2_METADATA_DISABLED\` is set`;
    if (settings.source_profile) names.add(settings.source_profile);
  }
  return undefined;
}

/** Why a profile without a login must not give way to that of the machine. */
function findReasonToStop(aws: AwsSettings): string | undefined {
  const { env, profile, credentialsFile, configFile } = aws;
  const keys = Object.keys(findProfile(aws, profile.name)?.settings ?? {});
  const empty = keys.find((key) => loginSettings.test(key));
  if (empty !== undefined) return `\`${empty}\` of the AWS profile \`${profile.name}\` is empty`;
  if (env.AWS_WEB_IDENTITY_TOKEN_FILE !== undefined && env.AWS_ROLE_ARN === undefined)
    return '`AWS_WEB_IDENTITY_TOKEN_FILE` is set, but `AWS_ROLE_ARN` is not';
  return credentialsFile.readFailure ?? configFile.readFailure;
}

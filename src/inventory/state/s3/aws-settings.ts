/** What the environment and the AWS files of a `System` say, with one profile selected. */
import { join, resolve } from 'node:path';
import { nodeSystem, type System } from '../../../base/platform/system.js';
import { decodeLeniently } from '../../../base/source/decode.js';
import { parseAwsFile, type AwsFile, type Settings } from './aws-files.js';

export interface AwsSettings {
  /** Without empty variables, which count as unset. */
  readonly env: System['env'];
  readonly profile: AwsProfile;
  readonly credentialsFile: LocatedFile;
  readonly configFile: LocatedFile;
}

interface LocatedFile extends AwsFile {
  readonly path: string;
  /** Set if the file exists, but cannot be opened. */
  readonly readFailure?: string;
}

interface AwsProfile {
  readonly name: string;
  /** Undefined if nothing names the profile, so that it is `default`. */
  readonly namedBy: 'state' | 'environment' | undefined;
  /** Undefined if neither file has the profile. */
  readonly settings: Readonly<Partial<Settings>> | undefined;
}

type Files = Pick<AwsSettings, 'credentialsFile' | 'configFile'>;

export function readAwsSettings(system: System, declaredProfile: string | undefined): AwsSettings {
  const variables = omitEmpty(system.env);
  const named = declaredProfile ?? variables.AWS_PROFILE ?? variables.AWS_DEFAULT_PROFILE;
  const files = {
    credentialsFile: readAwsFile(system, variables.AWS_SHARED_CREDENTIALS_FILE, 'credentials'),
    configFile: readAwsFile(system, variables.AWS_CONFIG_FILE, 'config'),
  };
  const name = named ?? 'default';
  const origin = declaredProfile === undefined ? 'environment' : 'state';
  const merged = findProfile(files, name);
  return {
    ...files,
    env: {
      // If this process must not ask the metadata service, that holds for every `System` in it.
      AWS_EC2_METADATA_DISABLED: nodeSystem.env.AWS_EC2_METADATA_DISABLED,
      ...variables,
      AWS_PROFILE: named,
      AWS_SHARED_CREDENTIALS_FILE: files.credentialsFile.path,
      AWS_CONFIG_FILE: files.configFile.path,
    },
    profile: {
      name,
      namedBy: named === undefined ? undefined : origin,
      settings: merged && omitEmpty(merged.settings),
    },
  };
}

/** The sections of a profile in both files, merged. Empty values are included. */
export function findProfile(
  { credentialsFile, configFile }: Files,
  name: string,
): { readonly settings: Partial<Settings>; readonly flaw: string | undefined } | undefined {
  const weaker = configFile.sections.get(`profile.${name}`);
  const stronger = credentialsFile.sections.get(name);
  if (weaker === undefined && stronger === undefined) return undefined;
  const settings = { ...weaker?.settings, ...stronger?.settings };
  return { settings, flaw: stronger?.flaw ?? weaker?.flaw };
}

export function omitEmpty(values: System['env']): System['env'] {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));
}

function readAwsFile(
  system: System,
  named: string | undefined,
  kind: 'credentials' | 'config',
): LocatedFile {
  const { env } = system;
  const expanded = (named ?? join('~', '.aws', kind))
    .replace(
      /\$(?:(\w+)|\{(\w+)\})/g,
      (text, bare?: string, braced = '') => env[bare ?? String(braced)] ?? text,
    )
    .replace(/^~(?=\/)/, () => env.HOME ?? '');
  const path = resolve(system.cwd, expanded);
  const read = system.readFile(path);
  if ('bytes' in read) return { path, ...parseAwsFile(path, decodeLeniently(read.bytes), kind) };
  const readFailure = `\`${path}\` cannot be read: ${read.detail}`;
  const exists = system.kindOf(path) === 'file';
  return { path, sections: new Map(), flaw: undefined, ...(exists && { readFailure }) };
}

/** An instance of AWS's SDK that sees the environment and the AWS files of a `System`, with one profile selected. */
import { join, resolve } from 'node:path';
import { nodeSystem, type System } from '../../../base/platform/system.js';
import { decodeLeniently } from '../../../base/source/decode.js';
import type * as SdkExports from './sdk-exports.js';
import { createSdk } from './sdk.generated.js';

export type Sdk = typeof SdkExports;

export interface AwsSession {
  readonly system: System;
  readonly sdk: Sdk;
  /** Without empty variables, which count as unset. */
  readonly env: System['env'];
  readonly profile: AwsProfile;
  /** The credentials file and the config file. */
  readonly files: readonly string[];
}

export interface AwsProfile {
  readonly name: string;
  /** Undefined if nothing names the profile, so that it is `default`. */
  readonly namedBy: 'state' | 'environment' | undefined;
  /** Undefined if neither file has the profile. */
  readonly settings: Readonly<Record<string, string | undefined>> | undefined;
}

/** States with equal settings share a session, so that a run logs in once. */
const sessions = new WeakMap<
  System,
  { readonly key: string; readonly session: Promise<AwsSession> }
>();

export function openSession(
  system: System,
  declaredProfile: string | undefined,
): Promise<AwsSession> {
  const variables = Object.fromEntries(
    Object.entries(system.env).filter(([, value]) => value !== ''),
  );
  const named = declaredProfile ?? variables.AWS_PROFILE ?? variables.AWS_DEFAULT_PROFILE;
  const locate = (path: string | undefined, name: string): string =>
    resolve(
      system.cwd,
      (path ?? join('~', '.aws', name)).replace(/^~(?=\/)/, () => variables.HOME ?? ''),
    );
  const files = [
    locate(variables.AWS_SHARED_CREDENTIALS_FILE, 'credentials'),
    locate(variables.AWS_CONFIG_FILE, 'config'),
  ];
  const env = {
    // If this process must not ask the metadata service, that holds for every `System` in it.
    AWS_EC2_METADATA_DISABLED: nodeSystem.env.AWS_EC2_METADATA_DISABLED,
    ...variables,
    AWS_PROFILE: named,
    AWS_SHARED_CREDENTIALS_FILE: files[0],
    AWS_CONFIG_FILE: files[1],
    AWS_LAMBDA_NODEJS_NO_GLOBAL_AWSLAMBDA: 'true',
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
  };
  const texts = files.map((path) => {
    const read = system.readFile(path);
    return [path, 'bytes' in read ? decodeLeniently(read.bytes) : ''] as const;
  });
  const key = JSON.stringify([env, texts, declaredProfile]);
  const last = sessions.get(system);
  if (last?.key === key) return last.session;
  const sdk = createSdk(env);
  for (const [path, text] of texts) sdk.externalDataInterceptor.interceptFile(path, text);
  const name = named ?? 'default';
  const origin = declaredProfile === undefined ? 'environment' : 'state';
  const session = sdk.parseKnownFiles({}).then((profiles): AwsSession => ({
    system,
    sdk,
    env,
    files,
    profile: {
      name,
      namedBy: named === undefined ? undefined : origin,
      settings: Object.hasOwn(profiles, name) ? profiles[name] : undefined,
    },
  }));
  sessions.set(system, { key, session });
  return session;
}

/** An instance of AWS's SDK that sees the environment and the AWS files of a `System`, with one profile selected. */
import type { System } from '../../../base/platform/system.js';
import { omitEmpty, readAwsSettings, type AwsSettings } from './aws-settings.js';
import { runCredentialProcess } from './credential-process.js';
import type * as SdkExports from './sdk-exports.js';
import { createSdk } from './sdk.generated.js';

export type Sdk = typeof SdkExports;

export interface AwsSession extends AwsSettings {
  readonly system: System;
  readonly sdk: Sdk;
}

/** States with equal settings share a session, so that a run logs in once. */
const sessions = new WeakMap<System, { readonly key: string; readonly session: AwsSession }>();

export function openSession(system: System, declaredProfile: string | undefined): AwsSession {
  const settings = readAwsSettings(system, declaredProfile);
  const key = JSON.stringify(settings, (_, value: unknown) =>
    value instanceof Map ? [...value] : value,
  );
  const last = sessions.get(system);
  if (last?.key === key) return last.session;
  const sdk = createSdk({
    ...settings.env,
    AWS_LAMBDA_NODEJS_NO_GLOBAL_AWSLAMBDA: 'true',
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
  });
  // In our build of the SDK, its parser of INI files takes JSON.
  for (const { path, sections } of [settings.credentialsFile, settings.configFile]) {
    const entries = [...sections].map(([name, section]) => [name, omitEmpty(section.settings)]);
    sdk.externalDataInterceptor.interceptFile(path, JSON.stringify(Object.fromEntries(entries)));
  }
  sdk.externalDataInterceptor.interceptToken('exec', runCredentialProcess.bind(undefined, system));
  const session = { ...settings, system, sdk };
  sessions.set(system, { key, session });
  return session;
}

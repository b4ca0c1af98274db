/** Creates the SDK's client for a state: the fields of `state` come first, then AWS's own settings. */
import { fail, ok, type Result } from '../../../base/data/result.js';
import { memo } from '../../../base/data/memo.js';
import type { System } from '../../../base/platform/system.js';
import { isHttpUrl } from '../../../base/text/http-url.js';
import type { S3State } from '../declaration.js';
import type { StateFault } from '../slot.js';
import { chooseCredentials, explainCredentials, withoutVariants } from './credentials.js';
import type { HttpRequest, S3Client } from './sdk-exports.js';
import { openSession, type AwsSession, type Sdk } from './session.js';
import { openTransport } from './transport.js';

export interface Connection {
  readonly sdk: Sdk;
  readonly client: S3Client;
  readonly region: string;
  /** Undefined for AWS. */
  readonly endpoint: string | undefined;
  /** True if the SDK adds no checksum to a write. Buckets with Object Lock need one. */
  readonly needsMd5: boolean;
}

const providers = new WeakMap<AwsSession, ReturnType<typeof chooseCredentials>>();

/** Gets the credentials, but sends no request to S3. */
export async function connect(
  system: System,
  declaration: S3State,
): Promise<Result<Connection, StateFault>> {
  try {
    return await createClient(openSession(system, declaration.profile), declaration);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return fail({ code: 'state/settings', message: `invalid AWS settings: ${error.message}` });
  }
}

async function createClient(
  session: AwsSession,
  declaration: S3State,
): Promise<Result<Connection, StateFault>> {
  const {
    sdk,
    env,
    profile: { settings = {} },
  } = session;
  const transport = openTransport(session);
  const credentials = memo(providers, session, () => chooseCredentials(session, transport));
  if (!credentials.ok) return credentials;
  const endpoint = declaration.endpoint ?? (await findConfiguredEndpoint(sdk));
  if (endpoint !== undefined && !isHttpUrl(endpoint))
    return fail({
      code: 'state/settings',
      message: `invalid endpoint URL \`${endpoint}\``,
      help: 'write it as `https://HOST` or `http://HOST:PORT`',
    });
  const namedRegion =
    declaration.region ?? env.AWS_REGION ?? env.AWS_DEFAULT_REGION ?? settings.region;
  const region = namedRegion ?? 'us-east-1';
  const client = new sdk.S3Client({
    // A name such as `fips-us-east-1` is an older way to ask for FIPS.
    region: endpoint === undefined ? region : region.replace(/^fips-|-fips$/, ''),
    credentials: credentials.value,
    requestHandler: transport,
    forcePathStyle: declaration.pathStyle ?? prefersPathStyle(session, endpoint),
    // The mode `auto` would ask the metadata service, only to choose timeouts that are ours anyway.
    defaultsMode: 'standard',
    expectContinueHeader: false,
    ...(endpoint !== undefined && { endpoint, ...withoutVariants, ...omitNewChecksums(session) }),
  });
  // `x-id` only names the operation, and some S3-compatible services do not expect it.
  client.middlewareStack.add(
    (next) => (args) => {
      delete (args.request as HttpRequest).query['x-id'];
      return next(args);
    },
    { step: 'build' },
  );
  try {
    await client.config.credentials();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return fail(explainCredentials(session, error));
  }
  if ((namedRegion ?? endpoint) === undefined)
    return fail({
      code: 'state/settings',
      message: `the region of bucket \`${declaration.bucket}\` is not set`,
      help: 'add `region` to `state`, or set `AWS_REGION`',
    });
  const needsMd5 = (await client.config.requestChecksumCalculation()) === 'WHEN_REQUIRED';
  return ok({ sdk, client, region, endpoint, needsMd5 });
}

async function findConfiguredEndpoint(sdk: Sdk): Promise<string | undefined> {
  const { config } = new sdk.S3Client({ defaultsMode: 'standard' });
  return (await config.serviceConfiguredEndpoint?.())?.replace(/\/+$/, '');
}

function prefersPathStyle({ profile }: AwsSession, endpoint: string | undefined): boolean {
  const style = profile.settings?.['s3.addressing_style'];
  return style === 'path' || (style !== 'virtual' && endpoint !== undefined);
}

/** Many S3-compatible services reject the checksums that the SDK uses by default. Users can still ask for them. */
function omitNewChecksums({ env, profile: { settings = {} } }: AwsSession): object {
  const isUnset = (key: string): boolean =>
    (env[`AWS_${key.toUpperCase()}`] ?? settings[key]) === undefined;
  return {
    ...(isUnset('request_checksum_calculation') && { requestChecksumCalculation: 'WHEN_REQUIRED' }),
    ...(isUnset('response_checksum_validation') && { responseChecksumValidation: 'WHEN_REQUIRED' }),
  };
}

/** Turns the errors of S3 requests into messages, with advice that depends on the error code. */
import { shorten } from '../../../base/text/shorten.js';
import { locationOfState, type S3State } from '../declaration.js';
import type { StateFault } from '../slot.js';
import type { Connection } from './connect.js';
import { NoResponseError } from './transport.js';

export interface S3Request {
  readonly declaration: S3State;
  readonly operation: 'read' | 'list' | 'write' | 'remove';
  /** Precedes the location of the state in messages, such as "the lock on". */
  readonly subject: string;
}

export interface S3Fault extends StateFault {
  /** Undefined if there was no response. */
  readonly status?: number | undefined;
  readonly errorCode?: string | undefined;
  /** True if the service may have carried out the request, although no response says so. */
  readonly isUncertain?: boolean;
}

/** What the SDK adds to its errors. */
interface SdkError extends Error {
  readonly Code?: unknown;
  readonly Region?: unknown;
  readonly $metadata?: { readonly attempts?: number };
  readonly $response?: {
    readonly statusCode: number;
    readonly headers: Readonly<Record<string, string>>;
  };
}

const participles = { read: 'read', list: 'listed', write: 'written', remove: 'removed' } as const;

const permissions = {
  read: '`s3:GetObject`, and `s3:ListBucket` to detect a missing state',
  list: '`s3:ListBucket`',
  write: '`s3:PutObject` and `s3:DeleteObject`, for the state, its lock and its earlier versions',
} as const;

const renewToken = 'the session token has expired; log in again, or export new credentials';

/** What to do if the service rejects the credentials, by error code. */
const credentialHelp = new Map([
  ['RequestTimeTooSkewed', 'correct the clock of this machine'],
  ['ExpiredToken', renewToken],
  ['TokenRefreshRequired', renewToken],
  ['InvalidToken', 'check that `AWS_SESSION_TOKEN` belongs to the access key'],
  ['InvalidAccessKeyId', 'check that the access key belongs to this service'],
  ['SignatureDoesNotMatch', 'check the secret access key'],
]);

export function explainError(request: S3Request, connection: Connection, error: SdkError): S3Fault {
  const status = error.$response?.statusCode;
  const errorCode = typeof error.Code === 'string' ? shorten(error.Code, 80) : undefined;
  const isUncertain = (error.$metadata?.attempts ?? 1) > 1 || status === undefined || status >= 500;
  const fault =
    status === undefined || status < 300
      ? explainSilence(request, connection, error)
      : (findWrongRegion(request, connection, error) ??
        explainRefusal(request, connection, { status, errorCode, error }));
  return { ...fault, status, errorCode, isUncertain };
}

function explainSilence(
  { declaration }: S3Request,
  { endpoint, region }: Connection,
  error: Error,
): StateFault {
  const fault = {
    code: 'state/unreachable',
    message: `the state ${locationOfState(declaration)} cannot be reached: ${firstLine(error)}`,
  } as const;
  if (!(error instanceof NoResponseError) || error.reason.failure === 'too-large') return fault;
  if (error.message.includes('certificate'))
    return { ...fault, help: adviseOnCertificate(error.message) };
  const target = endpoint === undefined ? `region \`${region}\`` : `endpoint \`${endpoint}\``;
  return {
    ...fault,
    help: `check the ${error.isProxied ? 'proxy' : 'network connection'} and the ${target}`,
  };
}

function adviseOnCertificate(message: string): string {
  if (/has expired|not yet valid/.test(message))
    return 'renew the certificate of the service, or correct the clock of this machine';
  return message.includes('does not match')
    ? 'use a name of the certificate in `endpoint`, with `path_style: true`'
    : 'set `AWS_CA_BUNDLE` to a file with the certificate of the authority that signed it';
}

function findWrongRegion(
  { declaration }: S3Request,
  { region }: Connection,
  { $response, Region }: SdkError,
): StateFault | undefined {
  const actual = $response?.headers['x-amz-bucket-region'] ?? Region;
  if (
    typeof actual !== 'string' ||
    actual === region ||
    ![301, 307, 400].includes($response?.statusCode ?? 0)
  )
    return undefined;
  return {
    code: 'state/settings',
    message: `the bucket \`${declaration.bucket}\` is in the region \`${actual}\`, not in \`${region}\``,
    help: `set \`region: ${actual}\` in \`state\``,
  };
}

interface DeniedRequest {
  readonly status: number;
  readonly errorCode: string | undefined;
  readonly error: Error;
}

function explainRefusal(
  request: S3Request,
  connection: Connection,
  refusal: DeniedRequest,
): StateFault {
  const { declaration, operation, subject } = request;
  const { status, errorCode, error } = refusal;
  const name = locationOfState(declaration);
  // Without a `Message` in the response, the SDK makes one up.
  const words =
    errorCode === undefined || /^(?:Unknown(?:Error)?)?$/.test(error.message)
      ? ''
      : `: ${firstLine(error)}`;
  const answer = `(${status}${errorCode === undefined ? '' : ` ${errorCode}`})${words}`;
  if (errorCode === 'NoSuchBucket')
    return {
      code: 'state/settings',
      message: `bucket \`${declaration.bucket}\` of the state ${name} does not exist ${answer}`,
      help: 'create the bucket, or fix `bucket`, `endpoint` or the account',
    };
  const { code, message, help } =
    findIntermediary(refusal) ??
    findAccessProblem(request, refusal) ??
    findServiceProblem(request, connection, status);
  return {
    code,
    message: `${subject} ${name} cannot be ${participles[operation]}: ${message} ${answer}`,
    help,
  };
}

/** S3 gives a code with every refusal. */
function findIntermediary({ status, errorCode }: DeniedRequest): StateFault | undefined {
  if (status === 407)
    return {
      code: 'state/unreachable',
      message: 'the proxy requires a login',
      help: 'write it in `HTTP_PROXY`, as `http://USER:PASSWORD@HOST:PORT`',
    };
  if (errorCode !== undefined || (status !== 401 && status !== 403)) return undefined;
  return {
    code: 'state/forbidden',
    message: 'access denied, without an error code of S3',
    help: 'check whether a proxy or a firewall in front of the service refuses the request',
  };
}

function findAccessProblem(
  { operation, declaration, subject }: S3Request,
  { status, errorCode = '', error }: DeniedRequest,
): StateFault | undefined {
  const code = 'state/forbidden';
  const isDenied = status === 403 && errorCode === 'AccessDenied';
  if (errorCode.startsWith('KMS.') || (isDenied && /\bkms:[A-Z]/.test(error.message)))
    return {
      code,
      message: 'the KMS key cannot be used',
      help: `grant the credentials \`${operation === 'write' ? 'kms:GenerateDataKey' : 'kms:Decrypt'}\` on the key, and check that it is enabled and in the region of the bucket`,
    };
  if (isDenied) {
    const mayNeedKey = operation === 'write' && declaration.kmsKeyId === undefined;
    return {
      code,
      message:
        operation === 'read'
          ? 'access denied, or the state is missing and the credentials cannot list the bucket'
          : 'access denied',
      help: `grant the credentials ${operation === 'remove' ? `\`s3:DeleteObject\` on ${subject.replace(/ (?:on|of)$/, '')}` : permissions[operation]}${mayNeedKey ? '; if the bucket requires a KMS key, set `kms_key_id` in `state`' : ''}`,
    };
  }
  const help = credentialHelp.get(errorCode);
  return help !== undefined || status === 401 || status === 403
    ? { code, message: 'the service rejected the credentials', help }
    : undefined;
}

function findServiceProblem(
  { operation, declaration }: S3Request,
  { endpoint }: Connection,
  status: number,
): StateFault {
  if (status === 501 && operation === 'write')
    return {
      code: 'state/settings',
      message: `the service does not support conditional writes${declaration.kmsKeyId === undefined ? '' : ' or `kms_key_id`'}`,
      help: 'use a service that supports conditional writes, or keep the state in a file',
    };
  if (status === 404 && endpoint !== undefined)
    return {
      code: 'state/settings',
      message: 'unexpected response',
      help: `check that \`${endpoint}\` is the endpoint of an S3-compatible service`,
    };
  return { code: 'state/unreachable', message: 'the service responded with an error' };
}

/** The SDK appends hints for programmers on further lines. */
function firstLine({ message }: Error): string {
  return shorten(message.replace(/\n.*/s, ''), 500);
}

/**
 * Sends a signed request to an S3-compatible service. Timeouts, broken connections, 429 and 5xx are retried with
 * increasing delays. The last response is returned as a value, even if it reports an error; only a missing response is
 * a failure.
 */
import type { HttpFailure, HttpResponse } from '../platform/machine.js';
import type { System } from '../platform/system.js';
import type { AwsSettings } from './aws-settings.js';
import { signRequest, type S3Request } from './sign-request.js';

export interface S3Answer {
  readonly response: HttpResponse | HttpFailure;
  /**
   * The number of requests sent. After a retry, an earlier request may have succeeded although its response was lost.
   */
  readonly attempts: number;
}

const maxAttempts = 4;
const timeoutMilliseconds = 10_000;
const firstPause = 300;

export async function sendS3Request(
  system: System,
  settings: AwsSettings,
  request: S3Request,
): Promise<S3Answer> {
  const machine = system.machine();
  for (let attempts = 1; ; attempts++) {
    const headers = signRequest(settings, request, system.now());
    const response = await machine.fetch({ ...request, headers, timeoutMilliseconds });
    if (attempts === maxAttempts || !isRetryable(response)) return { response, attempts };
    await machine.sleep(firstPause * 2 ** (attempts - 1) * (0.5 + machine.random()));
  }
}

function isRetryable(response: HttpResponse | HttpFailure): boolean {
  if ('failure' in response) return response.failure !== 'too-large';
  // 409: another write, perhaps an earlier attempt of ours, has not finished yet.
  return (
    response.status === 409 ||
    response.status === 429 ||
    (response.status >= 500 && response.status !== 501)
  );
}

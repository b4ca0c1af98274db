/** Helpers for declaring S3 states and inspecting the backend's results. */
import type { S3State } from '../../../src/inventory/state/declaration.js';
import { s3Backend } from '../../../src/inventory/state/s3/s3.js';
import type { SlotRead, SlotWrite } from '../../../src/inventory/state/slot.js';
import type { System } from '../../../src/base/platform/system.js';
import { memorySystem } from '../memory-system.js';

export function declare(endpoint: string | undefined, overrides: Partial<S3State> = {}): S3State {
  const source = { path: '/net/inventory.yaml', name: 'inventory.yaml', text: '' };
  return {
    type: 's3',
    bucket: 'states',
    key: 'net/state.json',
    region: 'eu-central-1',
    endpoint,
    pathStyle: undefined,
    profile: undefined,
    history: 10,
    source,
    start: 0,
    end: 0,
    ...overrides,
  };
}

export const open = s3Backend;

/** Summarizes a result in one line. */
export function summarizeResult(result: SlotRead | SlotWrite): string {
  if ('ok' in result)
    return result.ok ? result.value : `${result.error.code}: ${result.error.message}`;
  if (result.kind === 'failed') return `${result.fault.code}: ${result.fault.message}`;
  return 'text' in result ? `present ${result.text}` : 'absent';
}

/** The URL of the first request, and its headers. The request is not sent. */
export async function firstRequest(
  env: Readonly<Record<string, string>>,
  declaration: S3State,
  files: Readonly<Record<string, string>> = {},
): Promise<string> {
  const memory = memorySystem(
    { '/home/anna/.bashrc': '', ...files },
    { env: { HOME: '/home/anna', AWS_EC2_METADATA_DISABLED: 'true', ...env } },
  );
  let seen = '';
  const machine = {
    ...memory.machine(),
    fetch: ({ url, headers }: Parameters<ReturnType<System['machine']>['fetch']>[0]) => {
      const credential = /Credential=([^/]+)\/\d+\/([^/]+)/.exec(headers.authorization ?? '');
      seen = `${url} as ${credential?.[1] ?? ''} in ${credential?.[2] ?? ''}${headers['x-amz-security-token'] === undefined ? '' : ' with token'}`;
      return Promise.resolve({ failure: 'too-large', detail: '' } as const);
    },
  };
  const read = await s3Backend({ ...memory, machine: () => machine }, declaration)
    .state(false)
    .read();
  return seen === '' && read.kind === 'failed' ? `${read.fault.code}: ${read.fault.message}` : seen;
}

/** Helpers for declaring S3 states and inspecting the backend's results. */
import type { S3State } from '../../src/inventory/state/declaration.js';
import { s3Backend } from '../../src/inventory/state/s3/s3.js';
import type { SlotRead, SlotWrite } from '../../src/inventory/state/slot.js';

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

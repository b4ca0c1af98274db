/** Helpers for declaring S3 states and inspecting the backend's results. */
import type { S3State } from '../../src/state/declaration.js';
import { s3Backend } from '../../src/state/s3.js';
import type { Backend, SlotRead, SlotWrite } from '../../src/state/slot.js';
import type { System } from '../../src/platform/system.js';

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

export function open(system: System, declaration: S3State): Backend {
  const opened = s3Backend(system, declaration);
  if ('fault' in opened) throw new Error(opened.fault.message);
  return opened.backend;
}

/** Summarizes a result in one line. */
export function summarizeResult(result: SlotRead | SlotWrite): string {
  if (typeof result === 'string') return result;
  const fault = 'fault' in result ? result.fault : undefined;
  if (fault !== undefined) return `${fault.code}: ${fault.message}`;
  return 'text' in result ? `present ${result.text}` : 'absent';
}

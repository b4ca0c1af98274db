/** Turns the stored bytes of a state into text, wherever they are stored. */
import { decodeData } from '../../base/source/decode.js';
import type { SlotRead } from './slot.js';

export const maxStateBytes = 128 * 1024 * 1024;

/** Without a `version`, the text itself is the version. */
export function decodeState(name: string, bytes: Uint8Array, version?: string): SlotRead {
  if (bytes.length > maxStateBytes) {
    const message = `the state \`${name}\` has ${bytes.length} bytes, but the limit is ${maxStateBytes}`;
    return { kind: 'failed', fault: { code: 'state/unreadable', message } };
  }
  const decoded = decodeData(bytes);
  if (decoded.ok)
    return { kind: 'present', text: decoded.value.text, version: version ?? decoded.value.text };
  return {
    kind: 'failed',
    fault: {
      code: 'state/invalid',
      message: `the state \`${name}\` is ${decoded.error.reason}`,
    },
  };
}

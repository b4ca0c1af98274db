/** Turns the stored bytes of a state into text, wherever they are stored. */
import { decodeText, describeNotText } from '../../base/source/decode.js';
import { positionAt } from '../../base/source/position.js';
import type { SlotRead } from './slot.js';

export const maxStateBytes = 128 * 1024 * 1024;

/** Without a `version`, the text itself is the version. */
export function decodeState(name: string, bytes: Uint8Array, version?: string): SlotRead {
  if (bytes.length > maxStateBytes) {
    const message = `the state \`${name}\` has ${bytes.length} bytes, but the limit is ${maxStateBytes}`;
    return { kind: 'failed', fault: { code: 'state/unreadable', message } };
  }
  const decoded = decodeText(bytes, { utf16: true });
  if (decoded.ok)
    return { kind: 'present', text: decoded.value.text, version: version ?? decoded.value.text };
  const { invalid } = decoded.error;
  const position = invalid && positionAt({ path: name, name, text: invalid.text }, invalid.offset);
  const place = position ? ` at ${position.line}:${position.column}` : '';
  return {
    kind: 'failed',
    fault: {
      code: 'state/invalid',
      message: `the state \`${name}\` is ${describeNotText(decoded.error)}${place}`,
    },
  };
}

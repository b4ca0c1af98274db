/** Turns the file or output of a host source into text, in the encoding that the source states. */
import { fail, ok, type Result } from '../../base/data/result.js';
import { decodeData, type NotText } from '../../base/source/decode.js';
import type { Source } from '../../base/source/source.js';
import type { HostSource } from '../model/host-source.js';
import { textAt } from '../model/read.js';

export interface SourceText extends Source {
  /** Set for a table with bytes that could not be decoded. U+FFFD stands for them, and a cell with one must not be read. */
  readonly damage?: NotText;
}

export function decodeSource(
  hostSource: HostSource,
  bytes: Uint8Array,
  file: Omit<Source, 'text'>,
): Result<SourceText, NotText> {
  const decoded = decodeData(bytes, textAt(hostSource.options, 'encoding')?.value);
  if (decoded.ok) return ok({ ...file, text: decoded.value.text });
  const { reason, damagedText, help = adviseOnEncoding(hostSource) } = decoded.error;
  return hostSource.type === 'csv' && damagedText !== undefined
    ? ok({ ...file, text: damagedText, damage: { reason, help } })
    : fail({ reason, help });
}

function adviseOnEncoding({ type }: HostSource): string {
  const key = "state the source's `encoding`, such as `encoding: windows-1252`";
  if (type === 'csv') return `save the sheet as "CSV UTF-8", or ${key}`;
  return type === 'json' ? `save it as UTF-8, or ${key}` : 'save it as UTF-8';
}

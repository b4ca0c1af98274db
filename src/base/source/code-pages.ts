/**
 * The encodings that a user can name, as the WHATWG Encoding Standard defines them. Node's own decoder lacks most of them in
 * the packaged binary, and some versions read Windows-1252 as Latin-1, which has no `€`.
 * Loads late: only a host source with `encoding` needs the tables.
 */
import { normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding.js';

export function isEncoding(name: string): boolean {
  // The standard maps a few unsafe encodings to `replacement`, which decodes nothing.
  return (normalizeEncoding(name) ?? 'replacement') !== 'replacement';
}

export function createDecoder(name: string, fatal: boolean): { decode(bytes: Uint8Array): string } {
  return new TextDecoder(name, { fatal });
}

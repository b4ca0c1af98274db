/**
 * Cuts the output of `--host` out of the indented output of `--list`. A JSON string cannot contain a line break, so the
 * indentation of a line shows its depth, and nothing has to be parsed.
 */

/** The start of a line with a top-level key, and of a line with a host of `_meta.hostvars`. */
const topLine = `\n${' '.repeat(4)}`;
const hostLine = `\n${' '.repeat(12)}`;

/** Undefined if the list has no such host. */
export function extractHost(list: Buffer, name: string): Buffer | undefined {
  // The `vars` of a group are as deep as the hosts, so the search stays within `_meta`.
  const metaStart = list.indexOf(`${topLine}"_meta": {`);
  const meta = list.subarray(metaStart, list.indexOf(`${topLine}}`, metaStart));
  const key = Buffer.from(`${hostLine}${JSON.stringify(name)}: `);
  const keyStart = meta.indexOf(key);
  if (keyStart < 0) return undefined;
  const rest = meta.subarray(keyStart + key.length);
  const end =
    rest.toString('utf8', 0, 2) === '{}' ? 1 : rest.indexOf(`${hostLine}}`) + hostLine.length;
  return Buffer.from(`${rest.toString('utf8', 0, end + 1).replaceAll(hostLine, '\n')}\n`);
}

/**
 * Splits Ansible's standard error output into messages. Newer versions of ansible-core add an
 * origin and an excerpt to each message. Unencrypted secrets that a message quotes are hidden.
 */
import { withoutWrittenSecrets } from '../../base/diagnostics/conceal-plain.js';

/** A warning or error printed by Ansible. */
export interface AnsibleMessage {
  readonly kind: 'warning' | 'deprecation' | 'error';
  readonly text: string;
  /**
   * The first location reported for the message. Only newer versions of ansible-core print one.
   * `line` counts from 1.
   */
  readonly origin: { readonly path: string; readonly line: number } | undefined;
  /** The number of different locations for which the message was printed. */
  readonly count: number;
}

const start = /^(?:\[(WARNING|DEPRECATION WARNING|ERROR)\]: |(ERROR!|fatal:) )/;
/** Older versions first report why a YAML file is not JSON. */
const jsonAttempt =
  /We were unable to read either as JSON nor YAML,[^]{0,400}?(?=Syntax Error while)/g;
const originLine = /^Origin: (.+?)(?::([0-9]+))?(?::([0-9]+))?$/;

/**
 * Returns all messages in order, without duplicates. If none is recognised, any remaining output
 * becomes one message of the kind `fallbackKind`.
 */
export function readMessages(
  stderr: string,
  fallbackKind: AnsibleMessage['kind'] = 'error',
): AnsibleMessage[] {
  const messages = new Map<string, AnsibleMessage>();
  const fingerprints = new Set<string>();
  const lines = stderr.replace(jsonAttempt, '').split('\n');
  for (let index = 0; index < lines.length; index++) {
    const begin = start.exec(lines[index] ?? '');
    if (begin === null) continue;
    const block = [(lines[index] ?? '').slice(begin[0].length)];
    while (index + 1 < lines.length && !start.test(lines[index + 1] ?? ''))
      block.push(lines[++index] ?? '');
    const message = messageOf(kindOf(begin[1] ?? 'ERROR'), block);
    const fingerprint = JSON.stringify(message);
    const key = `${message.kind} ${message.text}`;
    if (!fingerprints.has(fingerprint))
      messages.set(key, {
        ...(messages.get(key) ?? message),
        count: (messages.get(key)?.count ?? 0) + 1,
      });
    fingerprints.add(fingerprint);
  }
  if (messages.size > 0) return [...messages.values()];
  const rest = stderr.trim();
  return rest === ''
    ? []
    : [
        {
          kind: fallbackKind,
          text: oneLine(withoutWrittenSecrets(rest).split('\n').slice(-20)),
          origin: undefined,
          count: 1,
        },
      ];
}

/** Whether a warning reports that a part of a source was not read. */
export function reportsSkipping({ text }: AnsibleMessage): boolean {
  return /^Skipping|\bUnable to parse\b|\bFailed to parse\b|\bnot a valid group definition\b/i.test(
    text,
  );
}

function kindOf(word: string): AnsibleMessage['kind'] {
  if (word === 'WARNING') return 'warning';
  return word === 'DEPRECATION WARNING' ? 'deprecation' : 'error';
}

function messageOf(kind: AnsibleMessage['kind'], block: readonly string[]): AnsibleMessage {
  const fullText = oneLine(block);
  const older = /The error appears to be in '(.+?)': line ([0-9]+), column/.exec(fullText);
  const origins = block.map((line) => originLine.exec(line)).filter((match) => match !== null);
  const newer = origins.find((match) => match[2] !== undefined) ?? origins[0];
  const [, path, line] = newer ?? older ?? [];
  const ends = block.findIndex(
    (blockLine, index) => index > 0 && (blockLine.trim() === '' || originLine.test(blockLine)),
  );
  const text = (ends < 0 ? fullText : oneLine(block.slice(0, ends))).replace(
    / *(?:The error appears to (?:be in|have been)|The offending line appears to be).*$/s,
    '',
  );
  // Older versions put what a failed script printed into the text itself.
  const printed = block.indexOf('Standard error from inventory script:');
  return {
    kind,
    text: withoutWrittenSecrets(printed < 0 ? text : oneLine([text, ...block.slice(printed)])),
    origin: path === undefined ? undefined : { path, line: Number(line ?? 1) },
    count: 1,
  };
}

/** Joins lines with single spaces and removes a leading bullet. */
function oneLine(lines: readonly string[]): string {
  return lines
    .map((line) => line.trim())
    .join(' ')

    .replace(/ {2,}/g, ' ')
    .trim()
    .replace(/^\* /, '');
}

/**
 * Finds the variables that a rendered file uses as secrets, so that the review hides them everywhere: `password = {{
 * pw }}` makes `pw` one. This file also prints destinations and attributes of files without the secret values in
 * them.
 */
import {
  inBrackets,
  type FileWrite,
  type Input,
  type Segment,
} from '../../analysis/host-files/model.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import type { Path } from '../../analysis/templates/convert-value.js';
import { findCopies, redactCopies } from '../../base/secrecy/redact-text.js';
import { endsWithSecret } from '../../base/secrecy/secret-files.js';
import { unquoted } from '../../base/yaml-tokens/scalars.js';
import { splitLines } from './file-lines.js';
import { unnamedLabel, type SecretPath } from '../model/secret-paths.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { namesFetchedSecret } from '../../base/secrecy/fetched-secrets.js';

/**
 * The variables whose values stand where the rendered text has a secret. It works on the result, so it also finds
 * those after a label that a template computes.
 */
export function listRenderedSecrets(
  segments: readonly Segment[],
  isCommand = false,
): readonly SecretPath[] {
  // A *piece* is the part of a text or value that lies on one line. One that only says which secret to fetch is left
  // out.
  const secretPieces = splitLines(segments, isCommand).flatMap(({ text: line, pieces }) => {
    let end = 0;
    return pieces.filter(({ text, secrets }) => {
      end += text.length;
      return secrets.length > 0 && !namesFetchedSecret(line, { start: end - text.length, end });
    });
  });
  return [...groupedBy(secretPieces, ({ segment }) => segment)].flatMap(([leaf, pieces]) => {
    if (leaf.kind !== 'value') return [];
    const secretTexts = new Set(
      pieces.flatMap(({ text, secrets }) =>
        secrets.map(({ start, end }) => text.slice(start, end).trim()),
      ),
    );
    /** Whether each line of a text is one of the secrets that were recognised in this value. */
    const isHidden = (text: string): boolean =>
      text
        .trim()
        .split('\n')
        .every((line) => secretTexts.has(line.trim()));
    const inputs = listInputs(leaf.inputs).filter(isVariable);
    // The inputs that stand there as they are. If there are none, the secret was computed, and all inputs count.
    const verbatim = inputs.filter(({ text }) => isHidden(text));
    const isComputed = verbatim.length === 0 && isHidden(leaf.text);
    return (isComputed ? inputs : verbatim).map((input) => ({
      // The index of an item may differ on the other side, so any index counts.
      keys: pathOf(input).map((key) => (typeof key === 'number' ? null : key)),
      label: unnamedLabel,
    }));
  });
}

/**
 * For a file whose name calls it a secret, such as `.pgpass`: the variable in the last value of each line. The other
 * values, such as the name of a host, stay public.
 */
export function listSecretsOfSecretFile(segments: readonly Segment[]): readonly SecretPath[] {
  return splitLines(segments).flatMap(({ text, pieces }) => {
    const last = pieces.findLast(({ segment }) => segment.kind === 'value');
    return last && endsWithSecret(text) ? listLabelledSecrets([last.segment]) : [];
  });
}

/** The variables in a value that is a secret as a whole. The value is searched as if it followed `password: `. */
export function listLabelledSecrets(segments: readonly Segment[]): readonly SecretPath[] {
  return listRenderedSecrets([{ kind: 'text', text: 'password: ' }, ...segments]);
}

/**
 * The destination of a file as it may be printed. With `diff: false`, it shows no string that it reads. With
 * `no_log`, only its task is named.
 */
export function publishPath(
  { path, dest = [], isUnlogged, isPrivate, span }: FileWrite,
  { isSecretInName }: { readonly isSecretInName: (input: Input) => boolean },
): string {
  if (isUnlogged) return inBrackets(`no_log: dest of ${lineOf(span)}`);
  return publishName(dest, isPrivate ? ({ kind }) => kind === 'string' : isSecretInName, path);
}

/** A destination or an attribute such as `owner`, with the code in place of each value that reads a secret. */
export function publishName(
  segments: readonly Segment[],
  isSecret: (input: Input) => boolean,
  text = nameOf(segments),
): string {
  const values = segments.filter((segment) => segment.kind === 'value');
  let shown = text;
  for (const value of values) {
    if (value.text === '' || !listInputs(value.inputs).some(isSecret)) continue;
    const copies = findCopies(shown, value.text);
    const code = inBrackets(value.written);
    // If the value appears only where the template puts it, just the value is replaced. If it has other copies, each is
    // hidden with the word around it, since the rest of a known word would give the value away.
    const isOnlyInPlace = copies.length <= values.filter(({ text }) => text === value.text).length;
    shown = isOnlyInPlace
      ? shown.replaceAll(value.text, () => code)
      : redactCopies(shown, copies, code);
  }
  return shown;
}

function isVariable({ kind, name }: Input): boolean {
  return (kind === 'string' || kind === 'scalar') && name !== '';
}

/** Splits a name such as `peers[0].key`. */
export function pathOf({ name }: Input): Path {
  return Array.from(name.matchAll(/\[(\d+)\]|"(?:[^"\\]|\\.)*"|[^.[\]"]+/g), ([key, index]) =>
    index === undefined ? unquoted(key) : Number(index),
  );
}

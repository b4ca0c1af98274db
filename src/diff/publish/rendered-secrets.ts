/**
 * Finds the variables that a rendered file uses as secrets, so that the review hides them everywhere. The line
 * `password = {{ pw }}` makes `pw` a secret. This file also prints the destinations and attributes of files without the
 * secret values in them.
 *
 * A rendered text comes as `segments`. A segment of the kind `value` is the result of one `{{ … }}`, and its `inputs`
 * are the variables that it has read.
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
import { splitLines, type FileLine, type Piece } from './file-lines.js';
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
  const secretPieces = splitLines(segments, isCommand).flatMap(listSecretPieces);
  return [...groupedBy(secretPieces, (piece) => piece.segment)].flatMap(([segment, pieces]) => {
    if (segment.kind !== 'value') return [];
    const secretTexts = new Set(
      pieces.flatMap(({ text, secrets }) =>
        secrets.map(({ start, end }) => text.slice(start, end).trim()),
      ),
    );
    /** Whether each line of a text is one of the secrets that were recognised in this value. */
    const isSecretText = (text: string): boolean =>
      text
        .trim()
        .split('\n')
        .every((line) => secretTexts.has(line.trim()));
    const inputs = listInputs(segment.inputs).filter(isVariable);
    // The variables whose own text is the secret, as with `{{ pw }}`. If there are none and the whole value is the
    // secret, it was computed, as with `{{ pw | b64encode }}`, and all its variables count.
    const verbatim = inputs.filter(({ text }) => isSecretText(text));
    const isComputed = verbatim.length === 0 && isSecretText(segment.text);
    return (isComputed ? inputs : verbatim).map((input) => ({
      // The index of an item may differ on the other side, so any index counts.
      keys: pathOf(input).map((key) => (typeof key === 'number' ? null : key)),
      label: unnamedLabel,
    }));
  });
}

/**
 * The parts of a line, one for each segment, in which a secret was recognised. A part that only tells a command which
 * secret to fetch, as in `$(pass show db/{{ name }})`, is left out.
 */
function listSecretPieces({ text: line, pieces }: FileLine): readonly Piece[] {
  const secretPieces: Piece[] = [];
  let start = 0;
  for (const piece of pieces) {
    const end = start + piece.text.length;
    if (piece.secrets.length > 0 && !namesFetchedSecret(line, { start, end }))
      secretPieces.push(piece);
    start = end;
  }
  return secretPieces;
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
 * The destination of a file as it may be printed. With `no_log` (`isUnlogged`), only its task is named. With
 * `diff: false` (`isPrivate`), every string that the destination reads is hidden.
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
    // hidden with the word around it, since the rest of a known word would give the value away. With the secret `con`,
    // `/etc/{{ pw }}/config` would otherwise show `fig` after the code.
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

/** Splits a name such as `peers[0].key` into `['peers', 0, 'key']`. A key may be in double quotes. */
export function pathOf({ name }: Input): Path {
  return Array.from(name.matchAll(/\[(\d+)\]|"(?:[^"\\]|\\.)*"|[^.[\]"]+/g), ([key, index]) =>
    index === undefined ? unquoted(key) : Number(index),
  );
}

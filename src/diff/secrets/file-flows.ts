/**
 * Reads from one file, without evaluating it, where the values of variables go. `find-labelled.ts` follows the
 * results across files to learn which variables end up as passwords.
 *
 *     password = {{ db.pass }}     a *secret*: `db.pass` is written after the label `password`
 *     db: "{{ databases.main }}"   a *flow* from `databases.main` into `db`
 *     loop: "{{ users }}"          a *loop*: a flow from each item of `users` into `item`
 */
import { basename } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { WrittenSecret } from '../../base/secrecy/nested-secrets.js';
import { endsWithSecret, isSecretFile, secretFileLabel } from '../../base/secrecy/secret-files.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';
import { overlappingRanges, type OffsetRange } from '../../base/source/ranges.js';
import type { Source } from '../../base/source/source.js';
import { outlineTokens, type Outline } from '../../base/yaml-tokens/outline.js';
import { unquoted } from '../../base/yaml-tokens/scalars.js';
import { scanTokens } from '../../base/yaml-tokens/tokens.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { overlap, unnamedLabel, type SecretPath } from '../model/secret-paths.js';
import { readOutputs, type TemplateOutputs } from './template-outputs.js';

/** The definition `target: "{{ source }}"`. In both paths, `null` stands for any key or index. */
export interface Flow {
  readonly target: ValueKeys;
  readonly source: ValueKeys;
}

/** The flow of a list's items into the variable of a task's loop. */
interface Loop extends Flow {
  /** The secrets in the task itself. */
  readonly secrets: readonly SecretPath[];
  /** The words of the task that may be the base name of its template or of the file that it includes. */
  readonly fileNames: readonly string[];
}

interface FileFlows {
  readonly secrets: readonly SecretPath[];
  readonly flows: readonly Flow[];
  readonly loops: readonly Loop[];
}

/**
 * Follows a secret back through a flow: with `db: "{{ main }}"`, the secret `db.pass` gives `main.pass`. Gives `[]`
 * if the flow does not lead to the secret.
 */
export function traceBack({ target, source }: Flow, { keys, label }: SecretPath): SecretPath | [] {
  return overlap(target, keys) ? { keys: [...source, ...keys.slice(target.length)], label } : [];
}

/** A file with `{{ … }}`. */
export interface TemplatedFile extends Source {
  /** Set for a file in `templates/`, which is text even if it is named like YAML. */
  readonly isInTemplates?: boolean;
  /** Set if a task writes it to a file whose name calls it a secret. */
  readonly isSecret?: boolean;
}

function isTemplate({ path, isInTemplates, isSecret }: TemplatedFile): boolean {
  return isInTemplates === true || isSecret === true || path.endsWith('.j2');
}

/**
 * Splits a YAML file into its top-level variables, tasks or plays, so that only the parts that mention a name need to
 * be read. A file with an alias, as in `db: *main`, stays whole.
 */
export function splitFile(source: TemplatedFile): readonly TemplatedFile[] {
  const { path, text } = source;
  if (isTemplate(source) || !/\.ya?ml$/.test(path) || /: \*\w/.test(text)) return [source];
  // A map is split before each `key:` at the start of a line, and a list before each `- `.
  const parts = text.split(/^\w+:/m.test(text) ? /\n(?=\w+:\s)/ : /\n(?=- )/);
  return parts.flatMap((part) => (part.includes('{{') ? { ...source, text: part } : []));
}

/**
 * Reads the secrets, flows and loops of a file. It works on `filled`, the text in which each `{{ … }}`, an *output*, is
 * replaced by a plain word such as `Output0Z`, so that the usual search for secrets applies. `listWritten` turns the
 * outputs in a range back into variables. An `Outline` is a rough tree of YAML: a key with its `scalars` or nested
 * `parts`.
 */
export const readFlows = /* @__PURE__ */ oncePerObject((file: TemplatedFile): FileFlows => {
  const outputs = readOutputs(file.text);
  const { filled, listWritten } = outputs;
  const secretRanges = findSecretRanges(file, filled);
  const listVariables = ({
    key = '',
    ...range
  }: OffsetRange & { readonly key?: string }): readonly SecretPath[] =>
    listWritten(range).map((keys) => ({ keys, label: key || unnamedLabel }));
  const secretsIn = (range: OffsetRange): readonly SecretPath[] =>
    overlappingRanges(secretRanges, range).flatMap(listVariables);
  const flows: Flow[] = [];
  const loops: Loop[] = [];
  const definitions: OffsetRange[] = [];
  /**
   * Collects the flows, loops and definitions in a part of the YAML. `target` is the path of the variable that `value`
   * defines. It is `[]` for the whole file, and undefined in tasks and plays:
   *
   *     - loop: "{{ users }}"       the task has no target, and gives a loop
   *       vars:                     the keys below start new paths
   *         db:                     ['db']
   *           pass: "{{ pw }}"      ['db', 'pass'], which gives a flow from `pw`
   */
  const visit = (value: Outline, target: ValueKeys | undefined): void => {
    if (target === undefined) pushAll(loops, listLoops(value, outputs, secretsIn));
    else {
      pushAll(definitions, value.scalars);
      for (const source of value.scalars.filter(outputs.endsWithOutputs).flatMap(listWritten))
        flows.push({ target, source });
    }
    // The path `[]` says that the keys of this map are the names of variables. A list in that position has tasks or
    // plays.
    const parentPath = definesVariables(value) ? [] : target;
    for (const part of value.parts) {
      const isTaskOrPlay = parentPath?.length === 0 && part.key === undefined;
      visit(
        part,
        parentPath === undefined || isTaskOrPlay ? undefined : [...parentPath, part.key ?? null],
      );
    }
  };
  if (!isTemplate(file)) visit(outlineTokens(filled, scanTokens(filled)), []);
  // The variable `api_token: "ci-{{ region }}"` is a secret, but that does not make `region` one. So a secret that is a
  // whole definition counts only if its last word has nothing but outputs. The definition may start one character
  // before the secret, with its quote.
  const isComposed = (secret: OffsetRange): boolean =>
    overlappingRanges(definitions, secret).some(({ start }) => start >= secret.start - 1) &&
    !outputs.endsWithOutputs(secret);
  return {
    secrets: secretRanges.filter((secret) => !isComposed(secret)).flatMap(listVariables),
    flows,
    loops,
  };
});

/** The ranges of `filled` that hold secrets, in their order. The `key` of each is its label, such as `password`. */
function findSecretRanges(file: TemplatedFile, filled: string): readonly WrittenSecret[] {
  // A string in double quotes may hold a whole file, and a secret ends with its line there too. Each `\n` becomes two
  // line breaks, so that all offsets stay the same.
  const lines = filled.replaceAll('\\n', '\n\n');
  // The content of a file such as `.pgpass` has the label `secretFileLabel`, and is narrowed to the last output of each
  // line.
  const wholeFile = { key: secretFileLabel, start: 0, end: lines.length };
  return [
    ...findWrittenSecrets(lines),
    ...(isTemplate(file) && (file.isSecret === true || isSecretFile(file.path)) ? [wholeFile] : []),
  ]
    .flatMap((secret) => (secret.key === secretFileLabel ? listLastOutputs(lines, secret) : secret))
    .sort((left, right) => left.start - right.start);
}

/** In a file such as `.pgpass`, the secret is the last output of each line, as in `{{ host }}:{{ password }}`. */
function listLastOutputs(text: string, content: WrittenSecret): readonly WrittenSecret[] {
  return [...text.slice(content.start, content.end).matchAll(/.+/g)].flatMap(
    ({ 0: line, index }) => {
      const [start, last] = [content.start + index, line.lastIndexOf('Output')];
      return last >= 0 && endsWithSecret(line)
        ? { ...content, start: start + last, end: start + line.length }
        : [];
    },
  );
}

/** Whether the keys of this map are variables: those below `vars` and `set_fact`, and the parameters of a role. */
function definesVariables({ key, parts }: Outline): boolean {
  return key === undefined
    ? parts.some((part) => part.key === 'role')
    : /^vars$|(?:^|\.)set_fact$/.test(key);
}

/** The loops of one task. `loop: "{{ users }}"` gives the flows from `users[*]` into `item` and into `item.value`. */
function listLoops(
  task: Outline,
  { filled, listWritten }: TemplateOutputs,
  secretsIn: (range: OffsetRange) => readonly SecretPath[],
): readonly Loop[] {
  const loop = task.parts.find(({ key = '' }) => /^(?:loop|with_(?:items|list|dict))$/.test(key));
  if (loop === undefined) return [];
  const textOf = ({ start, end }: OffsetRange): string => unquoted(filled.slice(start, end));
  const control = task.parts.find(({ key }) => key === 'loop_control');
  const [name = 'item'] =
    control?.parts.find(({ key }) => key === 'loop_var')?.scalars.map(textOf) ?? [];
  const scalars = listScalars(task);
  const secrets = scalars.flatMap(secretsIn);
  const fileNames = scalars
    .flatMap((scalar) => textOf(scalar).split(/[\s=]/))
    .map((word) => basename(word));
  // In a loop over a map, the values are in `item.value`.
  return loop.scalars.flatMap(listWritten).flatMap((keys) =>
    [[name], [name, 'value']].map((target) => ({
      target,
      source: [...keys, null],
      secrets,
      fileNames,
    })),
  );
}

function listScalars({ scalars, parts }: Outline): readonly OffsetRange[] {
  return [...scalars, ...parts.flatMap(listScalars)];
}

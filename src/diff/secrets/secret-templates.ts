/**
 * Finds the templates that a task writes to a file whose name marks it as a secret. Here that is `client.j2`:
 *
 *     - template: {src: client.j2, dest: ~/.pgpass}
 *
 * It reads only the *outline* of each YAML file: a rough tree of its keys and scalars, which even invalid YAML has.
 */
import { basename } from 'node:path';
import { isSecretFile } from '../../base/secrecy/secret-files.js';
import type { Source } from '../../base/source/source.js';
import { outlineTokens, type Outline } from '../../base/yaml-tokens/outline.js';
import { unquoted } from '../../base/yaml-tokens/scalars.js';
import { scanTokens } from '../../base/yaml-tokens/tokens.js';

/** Gives the base names of those templates. Any task counts, and so does an item of a loop with both keys. */
export function listSecretTemplates(files: readonly Source[]): ReadonlySet<string> {
  const names = files
    .filter(({ path, text }) => /\.ya?ml$/.test(path) && mayWriteSecretFile(text))
    .flatMap(({ text }) => listSources(outlineTokens(text, scanTokens(text)), text));
  return new Set(names.map((name) => basename(name)));
}

/** The value after `dest=` or `dest:`. It may have spaces only inside a template, as in `{{ home }}/.pgpass`. */
const pathPattern = String.raw`((?:\{\{.{0,200}?\}\}|[^\s,}"'])+)`;
const anyDestination = new RegExp(String.raw`\bdest["']?[:=]\s*["']?${pathPattern}`, 'g');
/** Matches an argument in the form `key=value`. */
const matchInline = (key: string): RegExp => new RegExp(String.raw`\b${key}=["']?${pathPattern}`);
const [inlineSource, inlineDestination] = [matchInline('src'), matchInline('dest')];

/** Whether any `dest` in the text is a secret file. This quick test spares most files the outline. */
function mayWriteSecretFile(text: string): boolean {
  return [...text.matchAll(anyDestination)].some(([, path = '']) => isSecretFile(path));
}

/** The `src` of each map or `key=value` string in the outline whose `dest` is a secret file. */
function listSources(outline: Outline, text: string): readonly string[] {
  const textOf = (part: Outline | undefined): string =>
    part?.scalars.map(({ start, end }) => unquoted(text.slice(start, end))).join(' ') ?? '';
  // An argument is either a key of this map, or a `key=value` in this string.
  const readArgument = (key: string, pattern: RegExp): string =>
    textOf(outline.parts.find((part) => part.key === key)) ||
    (pattern.exec(textOf(outline))?.[1] ?? '');
  const source = readArgument('src', inlineSource);
  return [
    ...(source !== '' && isSecretFile(readArgument('dest', inlineDestination)) ? [source] : []),
    ...outline.parts.flatMap((part) => listSources(part, text)),
  ];
}

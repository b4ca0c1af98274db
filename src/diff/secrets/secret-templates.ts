/** Finds the templates that a task writes to a file whose name calls it a secret, as `src: client.j2` with `dest: ~/.pgpass`. */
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
const value = String.raw`((?:\{\{.{0,200}?\}\}|[^\s,}"'])+)`;
const anyDestination = new RegExp(String.raw`\bdest["']?[:=]\s*["']?${value}`, 'g');
/** Matches an argument in the form `key=value`. */
const matchInline = (key: string): RegExp => new RegExp(String.raw`\b${key}=["']?${value}`);
const [inlineSource, inlineDestination] = [matchInline('src'), matchInline('dest')];

/** A quick test that spares most files the outline. */
function mayWriteSecretFile(text: string): boolean {
  return [...text.matchAll(anyDestination)].some(([, path = '']) => isSecretFile(path));
}

/** The `src` of each map in the outline whose `dest` is a secret file. */
function listSources(outline: Outline, text: string): readonly string[] {
  const textOf = (part: Outline | undefined): string =>
    part?.scalars.map(({ start, end }) => unquoted(text.slice(start, end))).join(' ') ?? '';
  const read = (key: string, pattern: RegExp): string =>
    textOf(outline.parts.find((part) => part.key === key)) ||
    (pattern.exec(textOf(outline))?.[1] ?? '');
  const source = read('src', inlineSource);
  return [
    ...(source !== '' && isSecretFile(read('dest', inlineDestination)) ? [source] : []),
    ...outline.parts.flatMap((part) => listSources(part, text)),
  ];
}

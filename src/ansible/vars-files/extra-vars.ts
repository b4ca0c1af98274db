/**
 * The arguments of `-e`, in Ansible's three forms: `KEY=VALUE`, JSON or YAML, and `@FILE`. Like the
 * environment, they travel with the `System`, so that every reader of a project has the same.
 */
import { resolve } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { overlay, type System } from '../../base/platform/system.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { openFiles, type Files } from '../files/files.js';

const given = Symbol('extra vars');

type WithExtraVars = System & { readonly [given]?: readonly string[] };

/** The path of an `@FILE` starts in the working directory. */
export function withExtraVars(system: System, args: readonly string[]): System {
  const changes: Partial<WithExtraVars> = { [given]: args };
  return args.length === 0 ? system : overlay(system, changes);
}

/** A map whose secrets are hidden, or the path of an encrypted file. */
export type ExtraVars = MapNode | string;

/** Lowest first. An argument that cannot be read is left out, as is a file that a revision lacks. */
export function listExtraVars(files: Files): readonly ExtraVars[] {
  return readArguments(files).flatMap((read) => (read.ok ? read.value : []));
}

/** What is wrong with the first bad argument. It quotes no value. */
export function findExtraVarsFault(system: System): string | undefined {
  return readArguments(openFiles(system)).find((read) => !read.ok)?.error;
}

const readArguments = oncePerObject((files: Files): readonly Result<ExtraVars>[] => {
  const { [given]: args = [] }: WithExtraVars = files.machine;
  return args.map((text, index) => {
    if (text.startsWith('@')) return readFile(files, text.slice(1));
    const name = args.length === 1 ? '-e' : `-e[${index + 1}]`;
    const source = files.texts.share({ path: name, name, text });
    return /^[[{]/.test(text) ? readYaml(files, source) : readPairs(source);
  });
});

/** A file that Git ignores is the same in every revision. */
function readFile(files: Files, name: string): Result<ExtraVars> {
  const path = resolve(files.system.cwd, name);
  const { revision, texts } = files;
  const isUntracked = revision !== undefined && files.system.kindOf(path) === undefined;
  const read = (isUntracked ? openFiles(revision.withUntracked, texts) : files).read(path);
  if (read.ok) return isVaultText(read.value.text) ? ok(path) : readYaml(files, read.value);
  const reason = read.error.failure === 'missing' ? 'does not exist' : 'cannot be read';
  return fail(`-e names the file ${JSON.stringify(name)}, which ${reason}`);
}

function readYaml(files: Files, source: Source): Result<MapNode> {
  const root = files.parse(source);
  if (root.ok)
    return root.value.kind === 'map'
      ? ok(hideSecrets(root.value))
      : fail(`-e expects a map of variables, but ${describe(source)} has none`);
  const { line, column } = positionAt(source, root.error.span.start);
  return fail(`-e expects JSON or YAML, but ${describe(source)} has an error at ${line}:${column}`);
}

function describe({ name }: Source): string {
  return name.startsWith('-e') ? `the value of ${name}` : name;
}

/** Spaces end a word, except within quotes and templates. */
const word = /(?:\{\{[^}]*\}\}|"[^"]*"?|'[^']*'?|[^\s"'])+/g;

const readPairs = oncePerObject((source: Source): Result<MapNode> => {
  const entries = new Map<string, Entry>();
  for (const { 0: text, index: start } of source.text.matchAll(word)) {
    const [equals, end] = [text.indexOf('='), start + text.length];
    if (equals < 1)
      return fail(
        `-e expects KEY=VALUE, JSON, YAML or @FILE, but ${describe(source)} has a word without a key`,
      );
    const [key, value] = [
      text.slice(0, equals),
      text.slice(equals + 1).replace(/^(["'])(.*)\1$/s, '$2'),
    ];
    const node: Node = { source, start: start + equals + 1, end, kind: 'string', value };
    entries.set(key, { source, start, end: start + equals, key, value: node });
  }
  return ok(hideSecrets({ ...startOf(source), kind: 'map', entries: [...entries.values()] }));
});

const hideSecrets = oncePerObject((vars: MapNode): MapNode => hidePlainSecrets(vars));

/**
 * The arguments of `-e`, in Ansible's three forms: `KEY=VALUE`, JSON or YAML, and `@FILE`. Like the
 * environment, they travel with the `System`, so that every reader of a project has the same.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { overlay, type System } from '../../base/platform/system.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source } from '../../base/source/source.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { openFiles, type Files } from '../files/files.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';

const given = Symbol('extra vars');

type WithExtraVars = System & { readonly [given]?: readonly string[] };

/** The path of an `@FILE` starts in the working directory. Ansible expands `~` and `$NAME` in it. */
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

/** The paths after `@`, whether or not they exist. */
export function listExtraFiles({ machine, system }: Files): readonly string[] {
  const { [given]: args = [] }: WithExtraVars = machine;
  return args.flatMap((text) =>
    text.startsWith('@') ? expandPath(machine, system.cwd, text.slice(1)) : [],
  );
}

/** The value that wins, if no encrypted file has another. */
export function findExtraValue(files: Files, name: string): Node | undefined {
  const maps = listExtraVars(files).filter((one) => typeof one !== 'string');
  return maps.flatMap((vars) => findEntry(vars, name)?.value ?? []).at(-1);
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

function readFile(files: Files, name: string): Result<ExtraVars> {
  const path = expandPath(files.machine, files.system.cwd, name);
  const read = files.read(path);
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
  const { start } = root.error.span;
  const { line, column } = positionAt(source, start);
  const fault = `${describeFault(source.text.charAt(start))} at ${line}:${column}`;
  return fail(`-e expects JSON or YAML, but ${describe(source)} has ${fault}`);
}

/** The parser's message may quote a secret, so this names only what the user cannot see at the place. */
function describeFault(character: string): string {
  if (character === '\t') return 'a tab';
  return /(?! )[\p{Zs}\p{Cf}]/u.test(character)
    ? 'an unusual blank, such as a no-break space,'
    : 'an error';
}

function describe({ name }: Source): string {
  return name.startsWith('-e') ? `the value of ${name}` : name;
}

/** Spaces end a word, except within quotes and templates. A quote that is left over is a word of its own. */
const word = /(?:\{\{[^}]*\}\}|\\.|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^\s"'])+|["']/gs;

const readPairs = oncePerObject((source: Source): Result<MapNode> => {
  const entries = new Map<string, Entry>();
  for (const { 0: text, index: start } of source.text.matchAll(word)) {
    const [equals, end] = [text.indexOf('='), start + text.length];
    if (equals < 1) return fail(describeWord(source, text));
    const value = decodeEscapes(text.slice(equals + 1)).replace(/^(["'])(.*)\1$/s, '$2');
    const node: Node = { source, start: start + equals + 1, end, kind: 'string', value };
    const key = text.slice(0, equals);
    entries.set(key, { source, start, end: start + equals, key, value: node });
  }
  return ok(hideSecrets({ ...startOf(source), kind: 'map', entries: [...entries.values()] }));
});

function describeWord(source: Source, text: string): string {
  if (/^["']$/.test(text)) return `${describe(source)} has a quote that is not closed`;
  const hint = /\.(?:ya?ml|json)$/.test(text) ? '; write @ before the name of a file' : '';
  return `-e expects KEY=VALUE, JSON, YAML or @FILE, but ${describe(source)} has a word without a key${hint}`;
}

const controls: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** Ansible reads Python's escapes in these values. */
export function decodeEscapes(text: string): string {
  return text.replaceAll(
    /\\(?:([\\'"abfnrtv])|x([\da-fA-F]{2})|u([\da-fA-F]{4})|U(000[\da-fA-F]{5}))/g,
    (_all, letter: string | undefined, ...codes: readonly unknown[]) =>
      letter === undefined
        ? String.fromCodePoint(Number.parseInt(String(codes.find(Boolean)), 16))
        : (controls[letter] ?? letter),
  );
}

const hideSecrets = oncePerObject((vars: MapNode): MapNode => hidePlainSecrets(vars));

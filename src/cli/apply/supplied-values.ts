/** Reads the values passed to `apply`: from the command line, the environment, a prompt, standard input and files. */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../../diagnostics/diagnostic.js';
import { whollySecret } from '../../secrecy/secret-sources.js';
import {
  parseSet,
  parseSetFile,
  type SuppliedValue,
  type TextValue,
} from '../../state/supplied-values.js';
import type { System } from '../../platform/system.js';
import { pushAll } from '../../collections/arrays.js';
import { displayName } from '../../source/display-name.js';
import { startOf, type Source } from '../../source/source.js';
import { escapeControls } from '../../text/terminal.js';
import { decodeUtf8, describeByte } from '../../source/utf8.js';
import { Misuse } from '../arguments/misuse.js';

/** The unparsed flags of `apply` that supply values. */
export interface ValueFlags {
  /** Each `NAME=VALUE`; the value `-` is read from a prompt or from standard input. */
  readonly sets: readonly string[];
  /** Each `NAME=VARIABLE`. */
  readonly setEnvs: readonly string[];
  /** Files of values; `-` is standard input. */
  readonly setFiles: readonly string[];
}

export async function readSuppliedValues(
  system: System,
  { sets, setEnvs, setFiles }: ValueFlags,
): Promise<Outcome<readonly SuppliedValue[]>> {
  const literals = sets.map((argument) => parseAssignment(argument, '--set', 'NAME=VALUE'));
  const variables = setEnvs.map((argument) =>
    parseAssignment(argument, '--set-env', 'NAME=VARIABLE'),
  );
  const piped = system.machine().secrets.isInteractive()
    ? []
    : literals.map(({ value }) => value.text);
  if ([...piped, ...setFiles].filter((text) => text === '-').length > 1)
    throw new Misuse('`-` is given more than once, but standard input can only be read once');
  const results = variables.map((assignment) => fromEnvironment(system, assignment));
  for (const literal of literals)
    results.push(literal.value.text === '-' ? await fromInput(system, literal) : literal);
  const diagnostics = results.filter((result) => 'severity' in result);
  const value = results.filter((result) => 'name' in result);
  for (const file of setFiles) {
    const source = readInputFile(system, file, 'state/set-file');
    if ('severity' in source) {
      diagnostics.push(source);
      continue;
    }
    const parsed = parseSetFile(source);
    pushAll(value, parsed.value);
    pushAll(diagnostics, parsed.diagnostics);
  }
  return { value, diagnostics };
}

/** The message does not repeat the argument, which may be a secret without its name. */
function parseAssignment(argument: string, flag: string, form: string): TextValue {
  const parsed = parseSet(argument, flag);
  if (parsed === undefined) throw new Misuse(`${flag} expects ${form}`);
  return parsed;
}

/**
 * Reads a value from the environment. An empty variable is an error, because CI systems pass
 * missing secrets that way. The variable's name is never printed: if the user wrote `$NAME`, the
 * shell has replaced it with the secret.
 */
function fromEnvironment({ env }: System, assignment: TextValue): SuppliedValue | Diagnostic {
  const { name, value } = assignment;
  const text = Object.hasOwn(env, value.text) ? env[value.text] : undefined;
  if (text !== undefined && text !== '') return { ...assignment, value: { text } };
  const message = `the environment variable for \`${name}\` is ${text === '' ? 'empty' : 'not set'}`;
  return diagnostic('state/set-value', assignment, message, {
    help: 'export the variable, and pass its name without `$`',
  });
}

async function fromInput(
  system: System,
  assignment: TextValue,
): Promise<SuppliedValue | Diagnostic> {
  const { name } = assignment;
  const text = await readValue(system, `Value of ${escapeControls(name)}: `);
  if (typeof text === 'string' && text !== '') return { ...assignment, value: { text } };
  const reason = typeof text === 'string' ? 'the input is empty' : text.reason;
  return diagnostic(
    'state/set-value',
    assignment,
    `cannot read the value of \`${name}\`: ${reason}`,
    {
      help: 'type it at the prompt, or pipe it into standard input',
    },
  );
}

/**
 * Reads a value from a prompt or standard input. The final line break is removed from a single
 * line, but multi-line input, such as a private key, is kept unchanged.
 */
async function readValue(
  system: System,
  question: string,
): Promise<string | { readonly reason: string }> {
  const machine = system.machine();
  if (machine.secrets.isInteractive()) {
    const answer = await machine.secrets.prompt(question);
    return 'reason' in answer ? answer : Buffer.from(answer.bytes).toString();
  }
  const text = machine.readInput();
  if (typeof text !== 'string') return { reason: text.detail };
  return text.includes('\ufffd')
    ? { reason: 'it is not UTF-8 text' }
    : text.replace(/^(.*)\r?\n$/, '$1');
}

/** The text of a file, or of standard input for `-`; errors use `code`. */
export function readInputFile(
  system: System,
  file: string,
  code: 'state/set-file' | 'state/unreadable',
): Source | Diagnostic {
  if (file === '-') {
    const text = system.machine().readInput();
    const source: Source = {
      path: '-',
      name: 'standard input',
      text: typeof text === 'string' ? text : '',
    };
    return typeof text === 'string'
      ? source
      : diagnostic(code, startOf(source), `standard input cannot be read: ${text.detail}`);
  }
  const path = resolve(system.cwd, file);
  const source: Source = { path, name: displayName(system.cwd, path), text: '' };
  const read = system.readFile(path);
  if ('failure' in read)
    return diagnostic(code, startOf(source), `cannot read \`${source.name}\`: ${read.detail}`);
  const text = decodeUtf8(read.bytes);
  if (typeof text === 'string') return { ...source, text };
  const redactedSource = whollySecret({ ...source, text: text.text });
  return diagnostic(
    code,
    { source: redactedSource, start: text.offset, end: text.offset + 1 },
    `\`${source.name}\` is not valid UTF-8: unexpected byte ${describeByte(text.byte).name}`,
  );
}

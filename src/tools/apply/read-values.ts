/** Reads the values passed to `apply`: from the command line, the environment, a prompt, standard input and files. */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { readInputFile, readStandardInput } from '../../inventory/load/read-input.js';
import { decodeData, decodeVariable } from '../../base/source/decode.js';
import {
  parseSetFile,
  type SuppliedValue,
  type TextValue,
} from '../../inventory/state/supplied-values.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { escapeControls } from '../../base/text/terminal.js';

export interface ValueSources {
  /** The value `-` is read from a prompt or from standard input. */
  readonly literals: readonly TextValue[];
  /** Each value is the name of an environment variable. */
  readonly variables: readonly TextValue[];
  /** Files of values; `-` is standard input. */
  readonly setFiles: readonly string[];
}

export interface SuppliedValues {
  readonly supplied: readonly SuppliedValue[];
  /** The names of all outputs of Terraform or OpenTofu; undefined if no file lists them. */
  readonly outputs: ReadonlySet<string> | undefined;
}

export async function readSuppliedValues(
  system: System,
  { literals, variables, setFiles }: ValueSources,
): Promise<Outcome<SuppliedValues>> {
  const results = variables.map((assignment) => fromEnvironment(system, assignment));
  for (const literal of literals)
    results.push(
      literal.value.text === '-'
        ? await fromInput(system, literal)
        : fromText(literal, literal.value.text),
    );
  const diagnostics = results.flatMap((result) => (result.ok ? [] : [result.error]));
  const value = results.flatMap((result) => (result.ok ? [result.value] : []));
  let outputs: ReadonlySet<string> | undefined;
  for (const file of setFiles) {
    const source = readInputFile(system, file, 'state/set-file');
    if (!source.ok) {
      diagnostics.push(source.error);
      continue;
    }
    const parsed = parseSetFile(source.value);
    if (parsed.outputs !== undefined) outputs = new Set([...(outputs ?? []), ...parsed.outputs]);
    pushAll(value, parsed.value);
    pushAll(diagnostics, parsed.diagnostics);
  }
  return { value: { supplied: value, outputs }, diagnostics };
}

/**
 * Reads a value from the environment. An empty variable is an error, because CI systems pass
 * missing secrets that way. The variable's name is never printed: if the user wrote `$NAME`, the
 * shell has replaced it with the secret.
 */
function fromEnvironment(
  { env }: System,
  assignment: TextValue,
): Result<SuppliedValue, Diagnostic> {
  const { name, value } = assignment;
  const text = Object.hasOwn(env, value.text) ? env[value.text] : undefined;
  if (text !== undefined && text !== '') return fromText(assignment, text);
  const message = `the environment variable for \`${name}\` is ${text === '' ? 'empty' : 'not set'}`;
  return fail(
    diagnostic('state/set-value', assignment, message, {
      help: 'export the variable, and pass its name without `$`',
    }),
  );
}

/** Takes the value of an argument or a variable, unless bytes were lost on the way. */
function fromText(assignment: TextValue, text: string): Result<SuppliedValue, Diagnostic> {
  const decoded = decodeVariable(text);
  if (decoded.ok) return ok({ ...assignment, value: { ...assignment.value, text: decoded.value } });
  const message = `the value of \`${assignment.name}\` is ${decoded.error.reason}`;
  return fail(
    diagnostic('state/set-value', assignment, message, {
      help: 'convert it to UTF-8, for example with `iconv`',
    }),
  );
}

async function fromInput(
  system: System,
  assignment: TextValue,
): Promise<Result<SuppliedValue, Diagnostic>> {
  const { name } = assignment;
  const text = await readValue(system, `Value of ${escapeControls(name)}: `);
  if (text.ok && text.value !== '') return ok({ ...assignment, value: { text: text.value } });
  const reason = text.ok ? 'the input is empty' : text.error;
  return fail(
    diagnostic('state/set-value', assignment, `cannot read the value of \`${name}\`: ${reason}`, {
      help: 'type it at the prompt, or pipe it into standard input',
    }),
  );
}

/**
 * Reads a value from a prompt or standard input. The final line break is removed from a single
 * line, but multi-line input, such as a private key, is kept unchanged.
 */
async function readValue(system: System, question: string): Promise<Result<string>> {
  const { secrets } = system.machine();
  const read = secrets.isInteractive() ? await ask(system, question) : readStandardInput(system);
  if (!read.ok) return read;
  const decoded = decodeData(read.value);
  return decoded.ok
    ? ok(decoded.value.text.replace(/^(.*)\r?\n$/, '$1'))
    : fail(`it is ${decoded.error.reason}`);
}

async function ask(system: System, question: string): Promise<Result<Uint8Array>> {
  const answer = await system.machine().secrets.prompt(question);
  return 'bytes' in answer ? ok(answer.bytes) : fail(answer.reason);
}

/**
 * Parses the values that users pass to `apply`: `--set name=value`, and JSON from `--set-file`,
 * which may be the output of `terraform output -json`. Returns the values with their positions and
 * checks only their syntax. A `--set` value is parsed according to its export's type
 * (`valueFromText`).
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { readConcealed } from '../../base/secrecy/secret-sources.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import { checkValue } from '../types/check-value.js';
import { fits } from '../types/fits.js';
import { builtIn, typeText, type Type } from '../types/type.js';
import { flagField, MalformedDocumentError } from './fields.js';

/** A value for an export. The span covers the name, and its excerpt never shows the value. */
export interface SuppliedValue extends Span {
  readonly name: string;
  /** The text of a `--set`, or a parsed value. */
  readonly value: { readonly text: string } | { readonly node: Node };
  /** True if the source marks the value as sensitive. */
  readonly sensitive: boolean;
  /** True to ignore the value if there is no such export: not every Terraform output is an export. */
  readonly optional: boolean;
}

/** A value that has not been parsed yet. */
export interface TextValue extends SuppliedValue {
  readonly value: { readonly text: string };
}

/** Parses `name=value` of a `--set`; undefined without a name or `=`. */
export function parseSet(argument: string, flag = '--set'): TextValue | undefined {
  const index = argument.indexOf('=');
  if (index < 1) return undefined;
  const name = argument.slice(0, index);
  const source: Source = { path: `${flag} ${name}`, name: `${flag} ${name}`, text: name };
  return {
    name,
    value: { text: argument.slice(index + 1) },
    sensitive: false,
    optional: false,
    source,
    start: 0,
    end: name.length,
  };
}

/** An export whose value is removed with `--unset`. The span is that of the name. */
export interface WithdrawnValue extends Span {
  readonly name: string;
}

/** Parses the name of an `--unset`. */
export function parseUnset(name: string): WithdrawnValue {
  const source: Source = { path: `--unset ${name}`, name: `--unset ${name}`, text: name };
  return { name, source, start: 0, end: name.length };
}

interface ValueFile extends Outcome<SuppliedValue[]> {
  /** The names in the file, if it lists the outputs of Terraform or OpenTofu, or nothing at all. */
  readonly outputs?: readonly string[] | undefined;
}

/**
 * The values in a JSON file: `{name: value}`, or the output of `terraform output -json`. Diagnostics never show the
 * values, since they may be secret.
 */
export function parseSetFile(source: Source): ValueFile {
  return readConcealed(source, readValues, ({ value: values, diagnostics }) =>
    diagnostics.length > 0
      ? undefined
      : values.flatMap(({ value }) => ('node' in value ? [value.node] : [])),
  );
}

function readValues(source: Source): ValueFile {
  const read = readJson(source);
  const broken = (message: string, span: Span = startOf(source)): Outcome<SuppliedValue[]> => ({
    value: [],
    diagnostics: [
      diagnostic('state/set-file', span, `cannot read values from \`${source.name}\`: ${message}`, {
        help: 'write a JSON object that maps names to values, or pass the output of `terraform output -json`',
      }),
    ],
  });
  if (!read.ok) return broken(read.error.message, read.error.span);
  if (read.value.kind !== 'map') return broken('expected a JSON object', read.value);
  const { entries } = read.value;
  const isTerraform = listsOutputs(entries.map(({ value }) => value));
  try {
    const value = entries.flatMap(({ key: name, value: node, start, end }): SuppliedValue[] => {
      const base = { name, source, start, end };
      if (!isTerraform || node.kind !== 'map')
        return [{ ...base, value: { node }, sensitive: isSensitiveOutput(node), optional: false }];
      const output = findEntry(node, 'value')?.value;
      return output === undefined
        ? []
        : [
            {
              ...base,
              value: { node: output },
              sensitive: flagField(node, 'sensitive'),
              optional: true,
            },
          ];
    });
    return {
      value,
      diagnostics: [],
      outputs: isTerraform ? entries.map(({ key }) => key) : undefined,
    };
  } catch (error) {
    if (!(error instanceof MalformedDocumentError)) throw error;
    return broken(error.message, error.span);
  }
}

/** Terraform's state omits `sensitive` if it is false, so one output that has it is enough. */
function listsOutputs(nodes: readonly Node[]): boolean {
  return (
    nodes.every(isOutput) &&
    (nodes.length === 0 || nodes.some((node) => findEntry(node, 'sensitive') !== undefined))
  );
}

/** Other keys, such as `deprecated`, are ignored. `exports --json` omits `value` for secrets. */
export function isOutput(node: Node): node is MapNode {
  if (node.kind !== 'map' || findEntry(node, 'type') === undefined) return false;
  if (findEntry(node, 'value') !== undefined) return true;
  return node.entries.length === 2 && findEntry(node, 'sensitive') !== undefined;
}

/** An output among plain values is not unwrapped, but is still a secret. */
function isSensitiveOutput(node: Node): boolean {
  const flag =
    isOutput(node) && findEntry(node, 'value') ? findEntry(node, 'sensitive')?.value : undefined;
  return flag?.kind === 'bool' && flag.value;
}

/**
 * Parses a `--set` argument as a value of `type`. Strings are taken literally, and other types are
 * parsed as JSON. If the type allows both, the JSON value is preferred as long as it matches the
 * type. Reports a value that does not match.
 */
export function valueFromText(
  { name, source: flag }: SuppliedValue,
  text: string,
  type: Type,
  check: (node: Node) => Diagnostic[],
): Outcome<Node> {
  const source: Source = { ...flag, text };
  const asText: Node = { kind: 'string', value: text, source, start: 0, end: text.length };
  const json = fits(type, builtIn('string')) ? undefined : readJson(source);
  if (json?.ok === true && checkValue(json.value, type).length === 0)
    return { value: json.value, diagnostics: [] };
  const faults = check(asText);
  if (faults.length === 0 || json === undefined) return { value: asText, diagnostics: faults };
  if (json.ok) return { value: json.value, diagnostics: check(json.value) };
  if (!/^\s*[[{]/.test(text) && !isCollection(type)) return { value: asText, diagnostics: faults };
  const message = `expected JSON for \`${name}\` of type \`${typeText(type)}\`: ${json.error.message}`;
  return {
    value: asText,
    diagnostics: [
      diagnostic('state/set-value', json.error.span, message, {
        help: 'write lists and maps as JSON, quoted for the shell: `--set \'name=["a", "b"]\'`',
      }),
    ],
  };
}

function isCollection(type: Type): boolean {
  return fits(type, {
    kind: 'union',
    members: [
      { kind: 'list', item: builtIn('any') },
      { kind: 'map', value: builtIn('any') },
    ],
  });
}

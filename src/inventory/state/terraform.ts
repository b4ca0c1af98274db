/**
 * Reads a local Terraform or OpenTofu state file (version 4) and converts its outputs to an
 * inventory-script state, with values, types, sensitivity, lineage and serial. Never writes, and
 * ignores resources.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readConcealed } from '../../base/secrecy/secret-sources.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { refuseTooLarge } from '../../formats/yaml/read/too-large.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { commandFor } from '../../base/text/own-command.js';
import type { Source } from '../../base/source/source.js';
import { markSecrets } from '../types/sensitive-fields.js';
import {
  countField,
  fieldOf,
  flagField,
  mapOf,
  MalformedDocumentError,
  textField,
  optionalTextField,
} from './fields.js';
import { valuesOf, type AppliedExport, type State } from './state.js';
import { typeOfTerraform, typeOfValue } from './terraform-types.js';

const version = 4;

/**
 * Parses the state in `source`, or reports why it is invalid. `inventory` names the state's
 * inventory in messages. Diagnostics never show values, since they may be secret.
 */
export function readTerraformState(source: Source, inventory?: string): Result<State, Diagnostic> {
  return readConcealed(source, (concealed) => readDocument(concealed, inventory), valuesOf);
}

function readDocument(source: Source, inventory: string | undefined): Result<State, Diagnostic> {
  const tooLarge = refuseTooLarge(source);
  if (tooLarge !== undefined) return fail(tooLarge);
  const read = readJson(source);
  if (!read.ok)
    return fail(
      diagnostic(
        'state/invalid',
        read.error.span,
        `\`${source.name}\` is not a valid Terraform or OpenTofu state: ${read.error.message}`,
      ),
    );
  try {
    return ok(build(source, mapOf(read.value, 'the document'), inventory));
  } catch (error) {
    if (!(error instanceof MalformedDocumentError)) throw error;
    return fail(
      diagnostic(
        'state/invalid',
        error.span,
        `cannot read the Terraform or OpenTofu state \`${source.name}\`: ${error.message}`,
      ),
    );
  }
}

/** Returns help on piping in the outputs of a state that this tool cannot read. */
function pipeHelp(program: string, inventory: string | undefined): string {
  const apply = commandFor(inventory)('apply --set-file -');
  return `use a separate state file for the inventory (\`state: {type: file}\`), and run \`${program} output -json | ${apply}\``;
}

function build(source: Source, map: MapNode, inventory: string | undefined): State {
  const encrypted = findEntry(map, 'encrypted_data');
  if (encrypted !== undefined)
    throw new MalformedDocumentError(
      `it is encrypted by OpenTofu; ${pipeHelp('tofu', inventory)}`,
      encrypted,
    );
  const backend = findEntry(map, 'backend');
  if (backend !== undefined)
    throw new MalformedDocumentError(
      `it only refers to a remote backend; ${pipeHelp('terraform', inventory)}`,
      backend,
    );
  const fileVersion = countField(map, 'version');
  if (fileVersion !== version)
    throw new MalformedDocumentError(
      `it has version ${fileVersion}, but only version ${version} is supported`,
      fieldOf(map, 'version'),
    );
  const outputs = findEntry(map, 'outputs')?.value;
  const entries =
    outputs === undefined || outputs.kind === 'null' ? [] : mapOf(outputs, '`outputs`').entries;
  const exports = entries.map(buildOutput).sort((a, b) => byCodePoint(a.name, b.name));
  return {
    source,
    lineage: textField(map, 'lineage'),
    serial: countField(map, 'serial'),
    time: undefined,
    user: undefined,
    tool: `terraform ${optionalTextField(map, 'terraform_version') ?? ''}`.trimEnd(),
    sourceDigest: undefined,
    omitsNull: true,
    exports: new Map(exports.map((output) => [output.name, output])),
  };
}

function buildOutput({ key: name, value: node, source, start, end }: Entry): AppliedExport {
  const output = outputOf(mapOf(node, `output \`${name}\``));
  return { name, ...output, origin: 'given', source, start, end };
}

/** An output, as it appears in a state and in `terraform output -json`: `{value, type, sensitive}`. */
function outputOf(map: MapNode): Pick<AppliedExport, 'value' | 'type' | 'sensitive'> {
  const value: Node = fieldOf(map, 'value');
  // A newer version may have a kind of type that is not known here.
  const type = typeOfTerraform(fieldOf(map, 'type'), value) ?? typeOfValue(value);
  const sensitivity = { type, sensitive: flagField(map, 'sensitive') };
  return { value: markSecrets(value, sensitivity), ...sensitivity };
}

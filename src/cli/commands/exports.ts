/**
 * `exports [NAME]`: prints the applied values, or with `--declared` those in the inventory. For
 * people, there is one line per export, and sensitive values are hidden. `--json` prints all
 * exports in the format of `terraform output -json`, without sensitive values. A sensitive value is
 * printed if its name is given, as in Terraform.
 */
import { resolve } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { jsonObject, nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import { loadInventory } from '../../inventory/pipeline.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import { displayValue } from '../../inventory/state/changes.js';
import { locationOfState } from '../../inventory/state/declaration.js';
import { isKnown, withoutUnsafe } from '../../inventory/state/nodes.js';
import { withDeclaredSecrets } from '../../inventory/state/protection.js';
import { readState } from '../../inventory/state/read-state.js';
import type { System } from '../../base/platform/system.js';
import { unknownText, type Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Span } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import { displayName } from '../../base/source/display-name.js';
import { typeToData } from '../../inventory/types/data.js';
import { hasSecrets } from '../../inventory/types/sensitive-fields.js';
import { typeText, type Type } from '../../inventory/types/type.js';
import type { CommandRequest } from '../arguments/context.js';
import { locateInventory } from '../inventory/locate.js';
import { MisplacedInventory, Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { ownCommand } from '../inventory/own-command.js';
import { findOwnState, notApplied, openOwnState } from '../../tools/apply/own-state.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson } from '../flags.js';
import type { CommandFor } from '../../base/text/own-command.js';
import { escapeControls } from '../../base/text/terminal.js';

export const exportsCommand = defineCommand({
  name: 'exports',
  summary: 'print all applied exports, or one of them',
  operands: {
    NAME: {
      description: 'an export',
      isOptional: true,
      offers: 'exports',
      names: 'an export',
    },
  },
  flags: {
    json: flags.json,
    raw: { kind: 'boolean', description: 'print only the value, with text unquoted' },
    declared: {
      kind: 'boolean',
      description: 'print the values declared in the inventory, without reading its state',
    },
  },
  examples: ['inventory-script exports vpc_id --raw'],
  prints: [{ flag: 'raw', is: true, kind: 'verbatim' }, ...printsByJson],
  run: (context, options) =>
    runExports(context.system, context, { ...options, name: options.NAME }),
});

interface ExportsOptions {
  readonly name: string | undefined;
  readonly json: boolean;
  readonly raw: boolean;
  readonly declared: boolean;
}

/** An export to print; a declared one may not have a value yet. */
interface ExportView {
  readonly name: string;
  readonly type: Type;
  readonly sensitive: boolean;
  readonly value: Node | undefined;
}

interface Listing {
  /** The position for diagnostics. */
  readonly span: Span;
  /** The name of the inventory or state, as in "… has no export `x`". */
  readonly subject: string;
  readonly exports: readonly ExportView[];
}

const oneLine: JsonStyle = { unit: '', redact: false, markTemplates: false };
const indented: JsonStyle = { ...oneLine, unit: '  ' };

async function runExports(
  system: System,
  request: CommandRequest,
  options: ExportsOptions,
): Promise<CommandResult> {
  const { name, json, raw } = options;
  if (raw && json) throw new Misuse('--raw and --json cannot be used together');
  if (raw && name === undefined) throw new Misuse('--raw requires the NAME of an export');
  const located = locateInventory(system, request);
  if (
    name !== undefined &&
    request.file === undefined &&
    !located.ok &&
    system.kindOf(resolve(system.cwd, name)) !== undefined
  )
    throw new MisplacedInventory(name);
  if (!located.ok) return failure(system, [located.error], request.colour);
  const command = ownCommand(system, request, located.value);
  const listed = options.declared
    ? await listDeclared(system, located.value, command)
    : await listApplied(system, located.value, command);
  if (!listed.ok) return failure(system, listed.error, request.colour);
  const listing = listed.value;
  if (name !== undefined) {
    const match = listing.exports.find((exported) => exported.name === name);
    const printed =
      match === undefined ? unknownName(listing, name) : printOne(listing, match, options, command);
    return typeof printed === 'string'
      ? { exitCode: 0, stdout: printed, stderr: '' }
      : failure(system, [printed], request.colour);
  }
  if (json)
    return {
      exitCode: 0,
      stdout: `${jsonObject(
        listing.exports.map((exported) => [exported.name, describeJson(exported)]),
        indented,
        '',
      )}\n`,
      stderr: '',
    };
  return {
    exitCode: 0,
    stdout:
      listing.exports.length === 0
        ? 'none\n'
        : listing.exports.map((exported) => `${escapeControls(lineOf(exported))}\n`).join(''),
    stderr: '',
  };
}

async function listDeclared(
  system: System,
  path: string,
  command: CommandFor,
): Promise<Result<Listing, readonly Diagnostic[]>> {
  const ownState = await openOwnState(system, path, 'declared', command);
  if (!ownState.ok) return ownState;
  return ok({
    span: ownState.value.declaration,
    subject: `\`${displayName(system, path)}\``,
    exports: [...ownState.value.declared].sort((a, b) => byCodePoint(a.name, b.name)),
  });
}

async function listApplied(
  system: System,
  path: string,
  command: CommandFor,
): Promise<Result<Listing, readonly Diagnostic[]>> {
  const ownState = findOwnState(system, path);
  if (!ownState.ok) return ownState;
  const declaration = ownState.value;
  const read = await readState(system, declaration);
  if (read.kind === 'broken') return fail([read.diagnostic]);
  if (read.kind === 'absent') return fail([notApplied(system, path, declaration, command)]);
  return ok({
    span: declaration,
    subject: `the state \`${locationOfState(declaration)}\``,
    exports: [
      ...withDeclaredSecrets(
        read.state,
        loadInventory(system, path).value.exports,
      ).exports.values(),
    ],
  });
}

function unknownName({ span, subject, exports }: Listing, name: string): Diagnostic {
  return diagnostic('state/unknown-export', span, `${subject} has no export \`${name}\``, {
    help:
      suggestion(
        name,
        exports.map((exported) => exported.name),
      ) ?? (exports.length === 0 ? 'there are no exports' : undefined),
  });
}

function printOne(
  { span }: Listing,
  view: ExportView,
  { json, raw }: ExportsOptions,
  command: CommandFor,
): string | Diagnostic {
  const { name, value } = view;
  if (!json && !raw) return `${escapeControls(valueText(view))}\n`;
  if (value === undefined || !isKnown(value)) {
    return diagnostic(
      'state/not-applied',
      span,
      `the value of \`${name}\` is not available (${unknownReason(value)})`,
      {
        help: `run \`${command('apply')}\`, then \`${command(`exports ${name}${json ? ' --json' : ' --raw'}`)}\``,
      },
    );
  }
  if (json) return `${plainJson(value, indented, '')}\n`;
  return value.kind === 'string' || value.kind === 'unsafe' || value.kind === 'vault'
    ? value.value
    : plainJson(value, oneLine, '');
}

function lineOf(view: ExportView): string {
  return `${view.name}: ${typeText(view.type)} = ${valueText(view)}`;
}

function valueText(view: ExportView): string {
  const { value, sensitive } = view;
  if (value === undefined || !isKnown(value)) return `(${unknownReason(value)})`;
  return displayValue({ value, sensitive });
}

function unknownReason(value: Node | undefined): string {
  if (value === undefined) return 'known after apply';
  return value.kind === 'unknown'
    ? unknownText(value).replace(/^\(|\)$/g, '')
    : 'known after upstream apply';
}

function describeJson(view: ExportView): string {
  const { type, value } = view;
  const sensitive = hasSecrets(view) || (value !== undefined && holdsSensitive(value));
  const inner = '    ';
  return jsonObject(
    [
      ['sensitive', String(sensitive)],
      ['type', JSON.stringify(typeToData(type))],
      ...(value === undefined || sensitive || !isKnown(value)
        ? []
        : [['value', plainJson(value, indented, inner)] satisfies [string, string]]),
    ],
    indented,
    '  ',
  );
}

/** Serializes a value for programs other than Ansible, with unsafe values as plain strings. */
function plainJson(value: Node, style: JsonStyle, indent: string): string {
  return nodeToJson(withoutUnsafe(value), style, indent);
}

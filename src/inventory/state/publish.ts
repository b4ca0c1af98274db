/**
 * Computes the exports of the new state from the declared exports, the values supplied in this run,
 * and those supplied earlier. If the diagnostics contain an error, the caller must not write the
 * state. Pure: reads and writes nothing.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Node } from '../../formats/yaml/node.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { pushAll } from '../../base/data/arrays.js';
import { byCodePoint } from '../../base/data/order.js';
import type { CommandFor } from '../../base/text/own-command.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { startOf, type Span } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import { checkValue } from '../types/check-value.js';
import { hasSecrets, markSecrets } from '../types/sensitive-fields.js';
import { typeText, type Type } from '../types/type.js';
import type { ExportContent } from './envelope.js';
import { valueFromText, type SuppliedValue, type WithdrawnValue } from './supplied-values.js';
import { isKnown, withVaultText } from './nodes.js';
import type { AppliedExport, State } from './state.js';

/** An export as the inventory declares it. The span is that of its name. */
export interface PublishableExport extends Span {
  readonly name: string;
  readonly type: Type;
  /** Where the type is written. */
  readonly typeSpan: Span | undefined;
  /** The declared value, parts of which may be unknown; undefined if the value has to be set with `apply`. */
  readonly value: Node | undefined;
  /** If a part of the value is unknown: the reason and what to do. */
  readonly waits: { readonly reason: string; readonly help: string } | undefined;
  readonly sensitive: boolean;
}

interface Publication {
  readonly declared: readonly PublishableExport[];
  readonly suppliedValues: readonly SuppliedValue[];
  /** The exports whose values are removed with `--unset`. */
  readonly withdrawn: readonly WithdrawnValue[];
  readonly previous: State | undefined;
  /** Builds a command line for this inventory, for messages. */
  readonly command: CommandFor;
}

export interface Published {
  /** By name, in code point order. */
  readonly exports: ReadonlyMap<string, ExportContent>;
  /** Exports that have no value yet. */
  readonly unknown: readonly string[];
  /** Terraform outputs that are not exports. */
  readonly leftOut: readonly string[];
}

export function publish(publication: Publication): Outcome<Published> {
  const { declared, suppliedValues, withdrawn, previous, command } = publication;
  const diagnostics = [
    ...checkSetNames(declared, suppliedValues),
    ...withdrawn.flatMap((declaredExport) => checkUnsetName(publication, declaredExport)),
  ];
  const exports = new Map<string, ExportContent>();
  const unknown: string[] = [];
  for (const declaration of [...declared].sort((a, b) => byCodePoint(a.name, b.name))) {
    const { value: content, diagnostics: contentDiagnostics } = contentOf(
      declaration,
      suppliedValues.find(({ name }) => name === declaration.name),
      withdrawn.some(({ name }) => name === declaration.name)
        ? undefined
        : previous?.exports.get(declaration.name),
      command,
    );
    pushAll(diagnostics, contentDiagnostics);
    if (content === undefined) unknown.push(declaration.name);
    else exports.set(declaration.name, { ...content, value: markSecrets(content.value, content) });
  }
  const names = new Set(declared.map((declaration) => declaration.name));
  const leftOut = suppliedValues
    .filter((value) => value.optional && !names.has(value.name))
    .map((value) => value.name);
  return { value: { exports, unknown, leftOut }, diagnostics };
}

/** Checks the names of the values that are set. */
function checkSetNames(
  declared: readonly PublishableExport[],
  suppliedValues: readonly SuppliedValue[],
): Diagnostic[] {
  const exportNames = declared.map((declaration) => declaration.name);
  const first = new Map<string, SuppliedValue>();
  const diagnostics: Diagnostic[] = [];
  for (const suppliedValue of suppliedValues) {
    const { name } = suppliedValue;
    const firstValue = first.get(name);
    const target = declared.find((candidate) => candidate.name === name);
    if (firstValue !== undefined) {
      diagnostics.push(
        diagnostic('state/set-twice', suppliedValue, `duplicate value for \`${name}\``, {
          related: [{ span: firstValue, message: 'first value' }],
        }),
      );
    } else if (target === undefined) {
      if (!suppliedValue.optional)
        diagnostics.push(
          diagnostic('state/unknown-export', suppliedValue, `unknown export \`${name}\``, {
            help: suggestion(name, exportNames) ?? 'declare it under `exports`',
          }),
        );
    } else if (target.value !== undefined) {
      diagnostics.push(
        diagnostic(
          'state/set-literal',
          suppliedValue,
          `the inventory already declares the value of \`${name}\``,
          {
            related: [{ span: target.value, message: 'declared here' }],
            help: `change it in the inventory, or remove \`value\` from the export \`${name}\` to set it here`,
          },
        ),
      );
    } else if (suppliedValue.sensitive && !hasSecrets(target)) {
      diagnostics.push(
        diagnostic(
          'state/sensitive',
          suppliedValue,
          `the value of \`${name}\` is sensitive, but the export \`${name}\` is not`,
          {
            related: [{ span: target, message: 'declared here' }],
            help: 'add `sensitive: true` to the export',
          },
        ),
      );
    }
    first.set(name, firstValue ?? suppliedValue);
  }
  return diagnostics;
}

/** Checks the name of an export to unset. It is fine if the export has no value now. */
function checkUnsetName(
  { declared, suppliedValues, previous }: Publication,
  withdrawn: WithdrawnValue,
): Diagnostic[] {
  const { name } = withdrawn;
  const target = declared.find((candidate) => candidate.name === name);
  const setValue = suppliedValues.find((value) => value.name === name);
  if (setValue !== undefined)
    return [
      diagnostic('state/set-twice', withdrawn, `\`${name}\` is both set and unset`, {
        related: [{ span: setValue, message: 'set here' }],
      }),
    ];
  if (target === undefined) {
    if (previous?.exports.has(name) === true) return [];
    const settable = declared
      .filter(({ value }) => value === undefined)
      .map((candidate) => candidate.name);
    return [
      diagnostic('state/unknown-export', withdrawn, `unknown export \`${name}\``, {
        help: suggestion(name, settable),
      }),
    ];
  }
  if (target.value === undefined) return [];
  return [
    diagnostic(
      'state/set-literal',
      withdrawn,
      `cannot unset \`${name}\`: the inventory declares its value`,
      {
        related: [{ span: target.value, message: 'declared here' }],
        help: 'remove `value` from the export',
      },
    ),
  ];
}

/** The new content of an export; undefined while its value is unknown. */
function contentOf(
  declared: PublishableExport,
  suppliedValue: SuppliedValue | undefined,
  previous: AppliedExport | undefined,
  command: CommandFor,
): Outcome<ExportContent | undefined> {
  const { type, sensitive } = declared;
  if (declared.value !== undefined) return ownContent(declared, declared.value);
  if (suppliedValue !== undefined) {
    const { value, diagnostics } = parseSuppliedValue(declared, suppliedValue);
    return { value: { value, type, sensitive, origin: 'given' }, diagnostics };
  }
  // Only supplied values carry over. A value that the inventory no longer declares becomes unknown.
  if (previous?.origin !== 'given') return { value: undefined, diagnostics: [] };
  return {
    value: { value: previous.value, type, sensitive, origin: 'given' },
    diagnostics: [
      ...typeMismatches(declared, previous, command),
      ...reservedKeys(declared, previous.value),
    ],
  };
}

function ownContent(declared: PublishableExport, value: Node): Outcome<ExportContent | undefined> {
  const { name, type, sensitive } = declared;
  const content: ExportContent = { value, type, sensitive, origin: 'declared' };
  if (isKnown(value))
    return {
      value: content,
      diagnostics: checkValue(value, type, context(declared, hasSecrets(declared))),
    };
  const reason = declared.waits?.reason ?? 'part of its value is unknown';
  const problem = diagnostic(
    'state/unresolved',
    value,
    `the export \`${name}\` cannot be published: ${reason}`,
    { help: declared.waits?.help },
  );
  return { value: content, diagnostics: [problem] };
}

function parseSuppliedValue(
  declared: PublishableExport,
  suppliedValue: SuppliedValue,
): Outcome<Node> {
  const isSecret = hasSecrets(declared);
  const recognise = (node: Node): Node => (isSecret ? withVaultText(node) : node);
  const check = (node: Node): Diagnostic[] =>
    checkValue(recognise(node), declared.type, context(declared, isSecret));
  const read =
    'node' in suppliedValue.value
      ? { value: suppliedValue.value.node, diagnostics: check(suppliedValue.value.node) }
      : valueFromText(suppliedValue, suppliedValue.value.text, declared.type, check);
  const reserved =
    'node' in suppliedValue.value || read.diagnostics.length === 0
      ? reservedKeys(declared, read.value)
      : [];
  // Values from `--set-file` are already hidden in excerpts, but values from `--set` are not.
  if (reserved.length > 0 && 'node' in suppliedValue.value)
    return { ...read, diagnostics: reserved };
  const faults = [...read.diagnostics, ...reserved];
  return { value: recognise(read.value), diagnostics: isSecret ? faults.map(withoutText) : faults };
}

/** Reports keys that Ansible reserves, since it would misread a map that contains them. */
function reservedKeys(declared: PublishableExport, node: Node): Diagnostic[] {
  if (node.kind === 'list') return node.items.flatMap((item) => reservedKeys(declared, item));
  if (node.kind !== 'map') return [];
  const { name } = declared;
  return node.entries.flatMap((entry) => {
    if (!isReservedKey(entry.key)) return reservedKeys(declared, entry.value);
    const key = hasSecrets(declared) ? 'a key that' : `the key \`${entry.key}\`, which`;
    return [
      diagnostic(
        'state/set-value',
        entry,
        `the value of \`${name}\` contains ${key} is reserved by Ansible`,
        { help: 'rename the key' },
      ),
    ];
  });
}

/** Reports an applied value that does not match the currently declared type, naming both types. */
function typeMismatches(
  declared: Pick<PublishableExport, 'name' | 'type' | 'typeSpan' | 'sensitive'> & Span,
  applied: AppliedExport,
  command: CommandFor,
): Diagnostic[] {
  const { name, type } = declared;
  if (checkValue(applied.value, type).length === 0) return [];
  const isSecret = hasSecrets(declared) || hasSecrets(applied);
  const value = isSecret ? 'a value of another type' : describeNode(applied.value);
  const message = `the export \`${name}\` is declared as \`${typeText(type)}\`, but its state contains ${value} (${typeText(applied.type)})`;
  const problem = diagnostic('state/type-mismatch', declared.typeSpan ?? declared, message, {
    related: [{ span: isSecret ? blank(applied) : applied, message: 'value in the state' }],
    help:
      applied.origin === 'given'
        ? `set a value of that type: \`${command(`apply --set ${name}=…`)}\``
        : 'apply the inventory that declares it',
  });
  return [problem];
}

function context(
  { name, typeSpan }: PublishableExport,
  redact: boolean,
): Parameters<typeof checkValue>[2] {
  return {
    name,
    redact,
    ...(typeSpan === undefined
      ? {}
      : { declared: { span: typeSpan, label: `the type of \`${name}\`` } }),
  };
}

/** The same diagnostic without source text, which could show a secret. */
function withoutText(diagnostic: Diagnostic): Diagnostic {
  return { ...diagnostic, span: blank(diagnostic.span) };
}

function blank({ source }: Span): Span {
  return startOf({ ...source, text: '' });
}

/**
 * Checks variable names in all layers, used or not. Users must not set names that this tool or
 * Ansible reserves. Names that Ansible cannot use are emitted in a safe form, which must not
 * collide with another name.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Advice } from '../../base/diagnostics/suggestion.js';
import type { FileDefinitions } from '../model/inventory.js';
import type { Transport } from '../model/transport.js';
import { variableLayers } from '../model/variable-layers.js';
import { safeName } from '../model/safe-name.js';
import { anyOf, writeName, writeText } from '../../formats/yaml/advice.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import type { Source, Span } from '../../base/source/source.js';
import { reservedByAnsible, shadowedByAnsible } from './ansible-names.js';
import { addressVariableFault, isAddressVariable } from './transport.js';
import { walkNodes } from '../../formats/yaml/walk.js';

/** Checks variable names in the form in which Ansible receives them. */
export function checkVariableNames(files: readonly FileDefinitions[]): Diagnostic[] {
  // Fast path: skip included tags that are valid on their own. They can only be involved in a
  // collision with a name that is reported anyway.
  const [entry, ...included] = files;
  const rest = included.map((file) => (hasPlainTags(file) ? { ...file, tags: [] } : file));
  const isPlain =
    entry !== undefined && included.length > 0 && checkNames([entry, ...rest]).length === 0;
  return isPlain ? [] : checkNames(files);
}

const plainTags = new WeakMap<FileDefinitions['tags'], boolean>();

/** Checks the tags of a file once, however many inventories include it. */
function hasPlainTags(file: FileDefinitions): boolean {
  return memo(plainTags, file.tags, () => checkNames([{ ...file, hosts: [] }]).length === 0);
}

function checkNames(files: readonly FileDefinitions[]): Diagnostic[] {
  const first = new Map<string, Entry>();
  const diagnostics: Diagnostic[] = [];
  const visited = new Set<Node>();
  const faulty = new Map<string, (entry: Entry) => Diagnostic | undefined>();
  for (const entries of [
    ...variableLayers(files).map((layer) => layer.entries),
    composedEntries(files),
  ]) {
    for (const entry of entries) {
      if (!first.has(entry.key)) {
        first.set(entry.key, entry);
        if (isGeneratedName(entry.key)) faulty.set(entry.key, generatedNameError);
        else if (isReservedKey(safeName(entry.key))) faulty.set(entry.key, reservedKey);
        else if (isAddressVariable(entry.key)) faulty.set(entry.key, addressVariableFault);
      }
      if (mayHoldReserved(entry)) checkNestedKeys(entry.value, visited, diagnostics);
      const fault = faulty.get(entry.key)?.(entry);
      if (fault !== undefined) diagnostics.push(fault);
    }
  }
  for (const options of pluginOptions(files)) checkNestedKeys(options, visited, diagnostics);
  for (const value of exportedValues(files)) checkNestedKeys(value, visited, diagnostics);
  const named = [...first].filter(([name]) => !faulty.has(name) || isAddressVariable(name));
  const isVerbatim = files[0]?.ansible.variableNames === 'verbatim';
  return [
    ...diagnostics,
    ...named.flatMap(([, entry]) => checkIgnored(entry)),
    ...(isVerbatim ? [] : checkSafeNames(new Map(named))),
  ];
}

/** The `vars` of a service's role. Their names reach Ansible as they are written. */
export function checkRoleVariables(vars: MapNode): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  checkNestedKeys(vars, new Set(), diagnostics);
  return [
    ...diagnostics,
    ...vars.entries.flatMap((entry) => {
      const { key } = entry;
      if (isGeneratedName(key)) return generatedNameError(entry);
      if (safeName(key) === key) return checkIgnored(entry);
      return diagnostic('check/service-task', entry, `\`${key}\` is not the name of a variable`, {
        help: writeName(key, safeName(key)),
      });
    }),
  ];
}

const reservedTexts = new WeakMap<Source, boolean>();

/** A fast filter: false if the value's file cannot contain a reserved key, even an escaped one. */
function mayHoldReserved({ value }: Entry): boolean {
  if (value.kind !== 'map' && value.kind !== 'list') return false;
  return memo(reservedTexts, value.source, () => /__ansible_|\\/.test(value.source.text));
}

/** Composed variables as entries of a map; invalid names are reported elsewhere. */
function composedEntries(files: readonly FileDefinitions[]): Entry[] {
  const composed = files
    .flatMap((file) => file.ansible.compose)
    .filter(({ name }) => safeName(name) === name);
  return composed.map(({ name: key, expression, source, start, end }) => ({
    key,
    value: { kind: 'string', value: expression.value, ...expression.span },
    source,
    start,
    end,
  }));
}

/**
 * Returns the options of plugin transports, which are variables too. The option names are checked
 * with the transport.
 */
export function pluginOptions(files: readonly FileDefinitions[]): MapNode[] {
  const options: MapNode[] = [];
  const add = (transport: Transport | undefined): void => {
    if (transport?.type === 'plugin' && transport.options !== undefined)
      options.push(transport.options);
  };
  for (const { hosts, amendments, tags, hostDefaults } of files) {
    for (const { transport } of hosts) add(transport);
    for (const { transport, entry } of amendments) if (entry?.amendsWritten) add(transport);
    for (const { transportLayer } of tags) add(transportLayer?.transport);
    add(hostDefaults?.transport);
  }
  return options;
}

/** Values of exports become variables of other inventories. */
function exportedValues(files: readonly FileDefinitions[]): Node[] {
  return files.flatMap((file) => file.exports.flatMap(({ value }) => value ?? []));
}

function isGeneratedName(name: string): boolean {
  return /^inventory_(?:tags|services|secret_sources|secret_variables|secret_[^_]*_.+|unknown|service_.*)$/s.test(
    safeName(name),
  );
}

function generatedNameError(entry: Entry): Diagnostic {
  const safe = safeName(entry.key);
  const message =
    safe === entry.key
      ? `\`${safe}\` is set by inventory-script itself`
      : `\`${entry.key}\` becomes \`${safe}\` in Ansible, which inventory-script sets itself`;
  return diagnostic('check/reserved-variable', entry, message, { help: 'choose another name' });
}

function checkNestedKeys(node: Node, visited: Set<Node>, diagnostics: Diagnostic[]): void {
  const check = (_: Node, entry: Entry | undefined): void => {
    if (entry !== undefined && isReservedKey(entry.key)) diagnostics.push(reservedKey(entry));
  };
  walkNodes(node, check, visited);
}

function reservedKey(entry: Entry): Diagnostic {
  return diagnostic(
    'check/reserved-variable',
    entry,
    `the key \`${entry.key}\` ${isReservedKey(entry.key) ? '' : 'becomes a name that '}starts with \`__ansible_\`, which Ansible reserves for its own values`,
    {
      help: 'choose another name; write secrets and literal text with `!vault` and `!unsafe`',
    },
  );
}

function checkIgnored(entry: Entry): Diagnostic[] {
  const key = safeName(entry.key);
  if (shadowedByAnsible.has(key)) {
    return [
      diagnostic(
        'check/ignored-variable',
        entry,
        `the variable \`${key}\` has no effect: Ansible sets its own value`,
        { help: 'choose another name' },
      ),
    ];
  }
  if (!reservedByAnsible.has(key)) return [];
  return [
    diagnostic('check/ignored-variable', entry, `\`${key}\` is a reserved name in Ansible`, {
      help: 'choose another name',
    }),
  ];
}

/** YAML reads `{workers=1}` and `{workers:1}` as a key without a value. */
function adviseColon({ key, value }: Entry): Advice | undefined {
  const [, name, rest = ''] = /^([\w.-]+) *[=:](.+)$/.exec(key) ?? [];
  return name === undefined || value.kind !== 'null'
    ? undefined
    : writeText(`${name}: ${rest.trim()}`);
}

/** For `nginx.workers: 8`. The value is not repeated, because it may be a secret. */
function adviseNesting(name: string, safe: string): Advice | undefined {
  if (!/^[A-Za-z_]\w*(?:\.[\w-]+)+$/.test(name)) return undefined;
  const keys = name.split('.');
  const nested = `${keys.join(': {')}: …${'}'.repeat(keys.length - 1)}`;
  return anyOf(`nest it, as in \`${nested}\`, or write \`${safe}\``, writeName(name, safe));
}

function checkSafeNames(first: ReadonlyMap<string, Entry>): Diagnostic[] {
  const taken = new Map<string, Span & { readonly key: string }>();
  for (const [name, entry] of first) if (safeName(name) === name) taken.set(name, entry);
  return [...first].flatMap(([name, entry]) => {
    const safe = safeName(name);
    if (safe === name) return [];
    const conflicting = taken.get(safe);
    if (conflicting !== undefined) {
      return [
        diagnostic(
          'check/variable-collision',
          entry,
          `\`${name}\` and \`${conflicting.key}\` both become \`${safe}\` in Ansible`,
          {
            related: [{ span: conflicting, message: `\`${conflicting.key}\` is set here` }],
            help: adviseColon(entry) ?? 'rename one of them',
          },
        ),
      ];
    }
    taken.set(safe, entry);
    if (shadowedByAnsible.has(safe) || reservedByAnsible.has(safe)) return [];
    return [
      diagnostic(
        'check/variable-name',
        entry,
        `\`${name}\` becomes \`${safe}\` in Ansible, where variable names contain only letters, digits and \`_\``,
        { help: adviseColon(entry) ?? adviseNesting(name, safe) ?? writeName(name, safe) },
      ),
    ];
  });
}

/**
 * Resolves a reference to its value, as far as it is known: from the export itself, or from the state of the upstream.
 * First checks everything that needs no state: upstream, export, fields, keys and items. Each mistake is reported once.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import { holdsUnencrypted, isSensitive } from '../../base/secrecy/secrecy.js';
import { findApplied, type StateRead } from '../state/state.js';
import { asStep, asWord, nearestName, unknownNameHelp } from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import type { MapNode, Node, StringNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import { checkValue } from '../types/check-value.js';
import { throughUpstream } from '../types/declare.js';
import { fits } from '../types/fits.js';
import { inferType } from '../types/infer.js';
import { narrow } from '../types/narrow.js';
import { hasSecrets, isCovered, markSecrets, sensitivePaths } from '../types/sensitive-fields.js';
import { typeText, type Type } from '../types/type.js';
import { applyRemedy } from './apply-remedy.js';
import type { DeclaredExport } from './declared-exports.js';
import type { ReferenceResult } from './reference-result.js';
import type { Peer } from './graph.js';
import { spanInScalar } from './span-in-scalar.js';
import { referenceName, stepText, type Reference, type ReferenceStep } from './reference-text.js';
import { counted } from '../../base/text/counted.js';

/** The states of direct upstreams by name; undefined if states must not be read. */
export type UpstreamStates = ReadonlyMap<string, StateRead>;

/** The inventory whose references are resolved, with the results so far. */
export interface Consumer {
  readonly peer: Peer;
  readonly exportsOf: (peer: Peer) => ReadonlyMap<string, DeclaredExport>;
  readonly states: UpstreamStates | undefined;
  /** False to assume that declared values match their types; errors in them are reported elsewhere. */
  readonly checksValues: boolean;
  readonly report: (diagnostic: Diagnostic) => void;
  /** The upstreams with at least one reference. */
  readonly used: Set<string>;
  /** The result for each export, keyed by upstream and name, so that each is checked once. */
  readonly values: Map<string, ReferenceResult>;
}

/** The result of `reference`, which is written in `node`. */
export function resolveReference(
  consumer: Consumer,
  reference: Reference,
  node: StringNode,
): ReferenceResult {
  const { upstream: named, export: exported } = reference;
  const spanOfPart = (part: { readonly start: number; readonly end: number }): Span =>
    spanInScalar(node, reference.start, part.start, part.end);
  const { upstreams } = consumer.peer;
  if (!upstreams.has(named.name)) {
    const nearestUpstream = nearest(named.name, upstreams);
    if (nearestUpstream !== undefined) consumer.used.add(nearestUpstream);
    const help =
      unknownNameHelp(named.name, upstreams, asWord) ??
      'declare it under `upstreams`, or write `$${` for a literal `${`';
    return reject(
      consumer,
      diagnostic(
        'upstream/unknown-upstream',
        spanOfPart(named),
        `unknown upstream \`${named.name}\``,
        {
          help,
        },
      ),
    );
  }
  consumer.used.add(named.name);
  const peer = upstreams.get(named.name);
  if (peer === undefined) return { kind: 'failed' };
  const exports = consumer.exportsOf(peer);
  const declaredExport = exports.get(exported.name);
  if (declaredExport === undefined) {
    const help = unknownNameHelp(exported.name, exports, asWord);
    const message =
      exports.size === 0
        ? `unknown export \`${exported.name}\`: the upstream \`${named.name}\` has no exports`
        : `unknown export \`${exported.name}\` of the upstream \`${named.name}\``;
    return reject(
      consumer,
      diagnostic('upstream/unknown-export', spanOfPart(exported), message, { help }),
    );
  }
  return follow(consumer, reference, declaredExport, spanOfPart);
}

type SpanOfPart = (part: { readonly start: number; readonly end: number }) => Span;

/** Follows the steps of a reference into an export. */
function follow(
  consumer: Consumer,
  reference: Reference,
  declaredExport: DeclaredExport,
  spanOfPart: SpanOfPart,
): ReferenceResult {
  const upstream = reference.upstream.name;
  const result = valueOf(consumer, reference, declaredExport, spanOfPart);
  if (result.kind === 'failed') return result;
  let type = throughUpstream(declaredExport.type, upstream);
  let value = result.kind === 'known' ? result.value : undefined;
  let isSecret = result.sensitive;
  for (const [index, step] of reference.steps.entries()) {
    const before = referenceName({ ...reference, steps: reference.steps.slice(0, index) });
    const narrowed = narrow(type, step);
    if (!narrowed.ok) {
      const message = `\`${before}\` has no \`${stepText(step)}\`: ${narrowed.error.message}`;
      return reject(
        consumer,
        diagnostic('upstream/unknown-field', spanOfPart(step), message, {
          related: declaredAt(declaredExport),
          help: narrowed.error.help,
        }),
      );
    }
    type = narrowed.value;
    if (value === undefined || value.kind === 'unknown') continue;
    isSecret ||= isSensitive(value);
    const part = partOf(value, step);
    if (!part.ok) {
      const message = `\`${before}\` has no \`${stepText(step)}\`: ${isSecret ? part.error.redacted : part.error.reason}`;
      return reject(
        consumer,
        diagnostic('upstream/unknown-field', spanOfPart(step), message, {
          related: declaredAt(declaredExport),
          help: isSecret ? undefined : part.error.help,
        }),
      );
    }
    value = part.value;
  }
  const keys = reference.steps.map((step) => (step.kind === 'index' ? undefined : step.name));
  const sensitive = isCovered(keys, sensitivePaths(declaredExport));
  if (result.kind === 'unknown') return { ...result, type, sensitive };
  return value === undefined
    ? { kind: 'failed' }
    : { ...result, value, type, sensitive: isSensitive(value) };
}

/**
 * The value of an export: declared, applied, or not known yet. A value that does not match the type of the export is
 * reported once.
 */
function valueOf(
  consumer: Consumer,
  reference: Reference,
  declaredExport: DeclaredExport,
  spanOfPart: SpanOfPart,
): ReferenceResult {
  const { type, sensitive, value } = declaredExport;
  const exported = spanOf(declaredExport);
  const key = `${reference.upstream.name} ${declaredExport.name}`;
  let result = consumer.values.get(key);
  if (result !== undefined) return result;
  if (value !== undefined)
    result =
      (consumer.checksValues
        ? checkDeclaredValue(consumer, reference, declaredExport, spanOfPart)
        : undefined) ??
      ({
        kind: 'known',
        value,
        type,
        sensitive,
        exported,
        isDeclared: true,
      } satisfies ReferenceResult);
  else if (consumer.states === undefined)
    result = { kind: 'unknown', type, sensitive, exported, reason: 'states are not read here' };
  else result = readApplied(consumer, reference, declaredExport, spanOfPart);
  consumer.values.set(key, result);
  return result;
}

/** Reports a declared value that does not match the type of its export. */
function checkDeclaredValue(
  consumer: Consumer,
  { upstream, export: exported }: Reference,
  { name, type, value, sensitive, ...declared }: DeclaredExport,
  spanOfPart: SpanOfPart,
): ReferenceResult | undefined {
  if (value === undefined || isOfType(value, type)) return undefined;
  const [fault] = checkValue(value, type, { name, redact: hasSecrets({ type, sensitive }) });
  if (fault === undefined) return undefined;
  return reject(
    consumer,
    diagnostic(
      'types/value',
      spanOfPart({ start: upstream.start, end: exported.end }),
      `the export \`${name}\` of \`${upstream.name}\` does not match its type \`${typeText(type)}\``,
      {
        related: [
          { span: spanOf(declared), message: `\`${name}\` is exported here` },
          { span: fault.span, message: fault.message },
          ...fault.related,
        ],
        help: `fix the value in the upstream \`${upstream.name}\`, or the type of its export`,
      },
    ),
  );
}

/** Whether the value obviously matches the type, so that no validator has to be loaded. */
function isOfType(value: Node, type: Type): boolean {
  const inferred = inferType(value, () => undefined);
  return inferred.ok && fits(inferred.value, type);
}

function readApplied(
  consumer: Consumer,
  reference: Reference,
  declaredExport: DeclaredExport,
  spanOfPart: SpanOfPart,
): ReferenceResult {
  const { type, sensitive } = declaredExport;
  const exported = spanOf(declaredExport);
  const notYet = (reason: string): ReferenceResult => ({
    kind: 'unknown',
    type,
    sensitive,
    exported,
    reason,
  });
  const read = consumer.states?.get(reference.upstream.name);
  switch (read?.kind) {
    case undefined:
    case 'absent':
      return notYet('the upstream has not been applied yet');
    case 'broken':
      return reject(consumer, read.diagnostic);
    case 'present': {
      const applied = findApplied(read.state, declaredExport);
      if (applied === undefined) return notYet('the state of the upstream does not contain it yet');
      const value = markSecrets(applied.value, declaredExport);
      const refusal = refuseTerraform(consumer, reference, value, spanOfPart);
      if (refusal !== undefined) return refusal;
      const isSecret = hasSecrets(declaredExport) || hasSecrets(applied);
      const [fault] = checkValue(applied.value, type, { redact: isSecret });
      if (fault === undefined)
        return {
          kind: 'known',
          value,
          type,
          sensitive: isSensitive(value),
          exported,
          isDeclared: false,
        };
      const actual = isSecret ? 'a value of another type' : describeNode(applied.value);
      const { upstream, export: name } = reference;
      const message = `the export \`${declaredExport.name}\` of \`${upstream.name}\` is declared as \`${typeText(type)}\`, but its state contains ${actual} (${typeText(applied.type)})`;
      return reject(
        consumer,
        diagnostic(
          'upstream/state-mismatch',
          spanOfPart({ start: upstream.start, end: name.end }),
          message,
          {
            related: [
              ...declaredAt(declaredExport),
              { span: fault.span, message: isSecret ? 'value in the state' : fault.message },
            ],
            help: `${applyRemedy(consumer.peer.upstreams.get(upstream.name))} again, or fix the type of the export`,
          },
        ),
      );
    }
  }
}

/**
 * Rejects sensitive Terraform outputs: they are stored unencrypted, and `--list` would print them.
 */
function refuseTerraform(
  consumer: Consumer,
  { upstream, export: exported }: Reference,
  value: Node,
  spanOfPart: SpanOfPart,
): ReferenceResult | undefined {
  const state = consumer.peer.upstreams.get(upstream.name)?.files[0]?.state;
  if (state?.type !== 'terraform' || state.allowSensitive || !holdsUnencrypted(value))
    return undefined;
  const span = spanOfPart({ start: upstream.start, end: exported.end });
  const message = `the Terraform output \`${exported.name}\` is sensitive, but would reach Ansible unencrypted`;
  const help = `give \`${upstream.name}\` a state of its own and pipe \`terraform output -json\` into \`apply --set-file -\`, or add \`allow_sensitive: true\` to its \`state\``;
  return reject(consumer, diagnostic('upstream/sensitive', span, message, { help }));
}

interface MissingPart {
  readonly reason: string;
  readonly redacted: string;
  readonly help?: Help | undefined;
}

/** Follows one step into a known value. */
function partOf(value: Node, step: ReferenceStep): Result<Node, MissingPart> {
  if (value.kind === 'list' && step.kind === 'index') {
    const item = value.items[step.index];
    const count = `the list has ${counted(value.items.length, 'item')}`;
    return item === undefined ? fail({ reason: count, redacted: count }) : ok(item);
  }
  if (value.kind === 'map' && step.kind !== 'index') {
    const entries = entriesOf(value);
    const entryValue = entries.get(step.name);
    if (entryValue !== undefined) return ok(entryValue);
    const size = value.entries.length;
    if (size === 0) return fail({ reason: 'the map has no keys', redacted: 'the map has no keys' });
    const count = `the map has ${counted(size, 'key')}`;
    const first = value.entries.slice(0, 12).map(({ key }) => `\`${key}\``);
    return fail({
      reason: `${count}: ${first.join(', ')}${size > 12 ? ' …' : ''}`,
      redacted: count,
      help: nearestName(step.name, entries, asStep),
    });
  }
  const reason = `the value is ${kindNames[value.kind] ?? 'a scalar'}`;
  return fail({ reason, redacted: reason });
}

const kindNames: Readonly<Partial<Record<Node['kind'], string>>> = {
  list: 'a list',
  map: 'a map',
  null: 'null',
};

const entriesByMap = new WeakMap<MapNode, ReadonlyMap<string, Node>>();

/** The values of a map by key, cached because large maps are often referenced once for each key. */
function entriesOf(map: MapNode): ReadonlyMap<string, Node> {
  return memo(entriesByMap, map, () => new Map(map.entries.map(({ key, value }) => [key, value])));
}

/** Where an export is declared. */
function declaredAt(
  declaredExport: DeclaredExport,
): { readonly span: Span; readonly message: string }[] {
  return [{ span: spanOf(declaredExport), message: `\`${declaredExport.name}\` is exported here` }];
}

function reject(consumer: Consumer, diagnostic: Diagnostic): ReferenceResult {
  consumer.report(diagnostic);
  return { kind: 'failed' };
}

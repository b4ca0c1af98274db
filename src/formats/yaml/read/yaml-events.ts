/**
 * Converts the `yaml` package's concrete syntax tree to the events in `events.ts`, so that both
 * parsers share one tree builder. Used if js-yaml rejects the input, and by the test that compares
 * the two. The library is passed in because the fast path must not load it.
 */
import type { CST } from 'yaml';
import {
  COLLECTION_STYLE,
  EVENT_ID,
  isParseError,
  maxParserDepth,
  tooDeep,
  type Event,
  type ParseError,
} from './events.js';
import type { YamlLibrary } from '../lazy-yaml.js';
import { scalarEvent, type Properties } from './yaml-scalars.js';
import { quotedEnd } from '../../../base/yaml-tokens/scalars.js';

/** A parse error with the `yaml` package's error code. */
export interface YamlRefusal extends ParseError {
  readonly code: string;
}

/**
 * Semantic errors, which are ignored here because the tree builder applies Ansible's rules instead.
 */
const semanticCodes = new Set<string>([
  'TAG_RESOLVE_FAILED',
  'BAD_COLLECTION_TYPE',
  'KEY_OVER_1024_CHARS',
  'DUPLICATE_KEY',
]);
/** A line break to PyYAML and js-yaml, but not to `yaml`. */
const loneCarriageReturn = /\r(?!\n)/g;
const noProperties: Properties = { anchorStart: -1, anchorEnd: -1, tagStart: -1, tagEnd: -1 };

interface EventWalk {
  readonly text: string;
  readonly events: Event[];
  depth: number;
  /** The first error that `yaml` overlooks. */
  refusal?: YamlRefusal;
}

/** Thrown inside this file when a tree is deeper than the walk may recurse. */
const depthExceeded = new Error(tooDeep);

/** Parses YAML into events, or returns the first error that `yaml` finds. */
export function readYamlEvents(text: string, yaml: YamlLibrary): readonly Event[] | YamlRefusal {
  try {
    const tokens = [...new yaml.Parser().parse(text.replace(loneCarriageReturn, '\n'))];
    const walk: EventWalk = { text, events: [], depth: 0 };
    addDirectives(walk, tokens);
    return findRefusal(tokens, yaml) ?? walk.refusal ?? walk.events;
  } catch (error) {
    return {
      reason: error === depthExceeded ? tooDeep : String(error),
      offset: 0,
      code: 'RESOURCE_EXHAUSTION',
    };
  }
}

/** Whether the result is a parse error. */
export function isYamlRefusal(result: readonly Event[] | YamlRefusal): result is YamlRefusal {
  return isParseError(result);
}

function findRefusal(tokens: readonly CST.Token[], yaml: YamlLibrary): YamlRefusal | undefined {
  const composer = new yaml.Composer({ uniqueKeys: false, logLevel: 'silent', schema: 'failsafe' });
  for (const document of composer.compose(tokens, true, 0)) {
    const warnings = document.warnings.filter((warning) => warning.code === 'BAD_DIRECTIVE');
    const errors = [...document.errors, ...warnings].filter(
      (error) => !semanticCodes.has(error.code),
    );
    const first = errors.sort((a, b) => a.pos[0] - b.pos[0])[0];
    if (first !== undefined)
      return { reason: first.message, offset: first.pos[0], code: first.code };
  }
  return undefined;
}

function addDirectives(walk: EventWalk, tokens: readonly CST.Token[]): void {
  let directives: { kind: 'tag'; handle: string; prefix: string }[] = [];
  for (const token of tokens) {
    if (token.type === 'directive') {
      const [name, handle, prefix] = token.source.trim().split(/[ \t]+/);
      if (name === '%TAG' && handle !== undefined && prefix !== undefined)
        directives.push({ kind: 'tag', handle, prefix });
    } else if (token.type === 'document' && !isAbsent(token)) {
      walk.events.push({
        type: EVENT_ID.DOCUMENT,
        explicitStart: false,
        explicitEnd: false,
        directives,
      });
      addNode(walk, token.value, propertiesOf(token.start));
      addPop(walk);
      directives = [];
    }
  }
}

/** Whether this is the empty document that `yaml` creates for a stray `...`. */
function isAbsent({ start, value }: CST.Document): boolean {
  return (
    value === undefined &&
    start.every(({ type }) => type === 'space' || type === 'comment' || type === 'newline')
  );
}

/** At the very end of a file, `yaml` takes an escaped quote for the closing one. */
function isLeftOpen(token: CST.Token): boolean {
  const isQuoted = token.type === 'single-quoted-scalar' || token.type === 'double-quoted-scalar';
  return isQuoted && quotedEnd(token.source, 0) === -1;
}

function addPop(walk: EventWalk): void {
  walk.events.push({ type: EVENT_ID.POP });
}

function addNode(
  walk: EventWalk,
  token: CST.Token | null | undefined,
  properties: Properties,
): void {
  if (walk.depth > maxParserDepth) throw depthExceeded;
  walk.depth++;
  switch (token?.type) {
    case 'alias':
      walk.events.push({
        type: EVENT_ID.ALIAS,
        anchorStart: token.offset + 1,
        anchorEnd: token.offset + token.source.length,
      });
      break;
    case 'block-map':
      addBlockMap(walk, token, properties);
      break;
    case 'block-seq':
      addBlockList(walk, token, properties);
      break;
    case 'flow-collection':
      addFlow(walk, token, properties);
      break;
    default:
      if (token && isLeftOpen(token))
        walk.refusal ??= {
          reason: 'Missing closing quote',
          offset: walk.text.length,
          code: 'MISSING_CHAR',
        };
      walk.events.push(scalarEvent(walk.text, token, properties));
  }
  walk.depth--;
}

function addBlockMap(walk: EventWalk, map: CST.BlockMap, properties: Properties): void {
  walk.events.push({
    type: EVENT_ID.MAPPING,
    start: map.offset,
    ...properties,
    style: COLLECTION_STYLE.BLOCK,
  });
  for (const { start, key, sep, value } of map.items) {
    const keyProperties = propertiesOf(start);
    const explicit = includes(start, 'explicit-key-ind');
    if (
      !explicit &&
      keyProperties.anchorStart < 0 &&
      keyProperties.tagStart < 0 &&
      sep === undefined
    )
      continue;
    if (!explicit && key && breaksBeforeColon(sep))
      walk.refusal ??= {
        reason: 'a key and its colon must be on one line',
        offset: key.offset,
        code: 'MULTILINE_IMPLICIT_KEY',
      };
    addNode(walk, key, keyProperties);
    addNode(walk, value, propertiesOf(sep ?? []));
  }
  addPop(walk);
}

function breaksBeforeColon(afterKey: readonly CST.SourceToken[]): boolean {
  const first = afterKey.find(({ type }) => type === 'newline' || type === 'map-value-ind');
  return first?.type === 'newline';
}

function addBlockList(walk: EventWalk, list: CST.BlockSequence, properties: Properties): void {
  walk.events.push({
    type: EVENT_ID.SEQUENCE,
    start: list.offset,
    ...properties,
    style: COLLECTION_STYLE.BLOCK,
  });
  for (const { start, value } of list.items) {
    if (includes(start, 'seq-item-ind')) addNode(walk, value, propertiesOf(start));
  }
  addPop(walk);
}

function addFlow(walk: EventWalk, flow: CST.FlowCollection, properties: Properties): void {
  const isMap = flow.start.type === 'flow-map-start';
  const type = isMap ? EVENT_ID.MAPPING : EVENT_ID.SEQUENCE;
  walk.events.push({ type, start: flow.offset, ...properties, style: COLLECTION_STYLE.FLOW });
  for (const { start, key, sep, value } of flow.items) {
    const keyProperties = propertiesOf(start);
    const explicit = includes(start, 'explicit-key-ind');
    const hasOwn = keyProperties.anchorStart >= 0 || keyProperties.tagStart >= 0;
    if (!explicit && !hasOwn && sep === undefined && value === undefined) continue;
    if (!isMap && !explicit && sep === undefined) {
      addNode(walk, value, keyProperties);
      continue;
    }
    if (!isMap) {
      const last = start.at(-1);
      const pairStart =
        key?.offset ??
        sep?.[0]?.offset ??
        (last === undefined ? flow.offset : last.offset + last.source.length);
      walk.events.push({
        type: EVENT_ID.MAPPING,
        start: pairStart,
        ...noProperties,
        style: COLLECTION_STYLE.FLOW,
      });
    }
    addNode(walk, key, keyProperties);
    addNode(walk, value, propertiesOf(sep ?? []));
    if (!isMap) addPop(walk);
  }
  addPop(walk);
}

function propertiesOf(tokens: readonly CST.SourceToken[]): Properties {
  let { anchorStart, anchorEnd, tagStart, tagEnd } = noProperties;
  for (const { type, offset, source } of tokens) {
    if (type === 'anchor') {
      anchorStart = offset + 1;
      anchorEnd = offset + source.length;
    } else if (type === 'tag') {
      tagStart = offset;
      tagEnd = offset + source.length;
    }
  }
  return { anchorStart, anchorEnd, tagStart, tagEnd };
}

function includes(tokens: readonly CST.SourceToken[], type: CST.SourceToken['type']): boolean {
  return tokens.some((token) => token.type === type);
}

/**
 * The regular expressions of the `pattern` constraint: ECMAScript syntax with the `u` flag, not
 * anchored. RE2 matches them, which always takes linear time. Patterns that cannot be matched that
 * way, or are too large, are rejected with a reason.
 * Loads late: only patterns and wildcards need the two libraries.
 */
import { RegExpParser, RegExpSyntaxError, type AST } from '@eslint-community/regexpp';
import { RE2JS } from 're2js';
import { fail, ok, type Failure, type Result } from '../../../base/data/result.js';
import { toRe2 } from './to-re2.js';

interface Pattern {
  /** True if the pattern matches somewhere in `text`. */
  test(text: string): boolean;
}

/** Why a pattern is rejected. */
export interface PatternFault {
  readonly fault: string;
  /** True if the regular expression is well-formed but unsupported. */
  readonly isRefusal: boolean;
}

/** The maximum number of characters in a pattern. */
const maxLength = 10_000;
/** The maximum nesting depth of groups. */
const maxDepth = 100;
/** The maximum size with all repetitions expanded; `[a-z]{1,63}` has 126. */
const maxSize = 30_000;
/** The maximum size of all cached patterns. Each also counts for the states that RE2 keeps. */
const maxCachedSize = 500_000;
const sizeOfStates = 1_000;

/** Returns the error in a pattern, or undefined if it is usable. */
export function patternFault(text: string): PatternFault | undefined {
  const tree = readPattern(text);
  return tree.ok ? undefined : tree.error;
}

/** Compiles a pattern lazily, on its first test. An unusable pattern matches nothing. */
export function compilePattern(text: string): Pattern {
  return { test: (value) => (cache.get(text) ?? compile(text)).test(value) };
}

const cache = new Map<string, Pattern>();
let cachedSize = 0;

function compile(text: string): Pattern {
  if (cachedSize > maxCachedSize) {
    cache.clear();
    cachedSize = 0;
  }
  const tree = readPattern(text);
  const pattern = tree.ok ? RE2JS.compile(toRe2(tree.value)) : { test: () => false };
  cachedSize += sizeOfStates + (tree.ok ? measure(tree.value) : 0);
  cache.set(text, pattern);
  return pattern;
}

function readPattern(text: string): Result<AST.Pattern, PatternFault> {
  if (text.length > maxLength)
    return refusal(`it is too large (${text.length} characters, at most ${maxLength})`);
  const tree = parse(text);
  if (!tree.ok) return tree;
  const unsupported = findUnsupported(tree.value, 0);
  if (unsupported !== undefined) return refusal(unsupported);
  return measure(tree.value) > maxSize
    ? refusal('it is too large once its repetitions are expanded')
    : tree;
}

const tooDeep = `its groups are nested more than ${maxDepth} levels deep`;

function parse(text: string): Result<AST.Pattern, PatternFault> {
  try {
    // `RegExp` has to know each `\p{…}`, because `toRe2` asks it for the characters.
    new RegExp(text, 'u');
    // The parser lacks this alias, which V8 has beyond the standard.
    const standard = text.replace(/\\p\{WSpace\}|\\./gi, (escape) => escape.replace('WS', 's'));
    return ok(new RegExpParser().parsePattern(standard, 0, undefined, { unicode: true }));
  } catch (error) {
    if (error instanceof RangeError) return refusal(tooDeep);
    const reason = error instanceof Error ? /: ([^:]+)$/.exec(error.message)?.[1] : undefined;
    const fault = reason ?? 'invalid syntax';
    // What only the parser rejects may be stored in a state, which must still open.
    const isRefusal = error instanceof RegExpSyntaxError;
    return fail({ fault: fault.charAt(0).toLowerCase() + fault.slice(1), isRefusal });
  }
}

function refusal(fault: string): Failure<PatternFault> {
  return fail({ fault, isRefusal: true });
}

/** Describes the first construct that is not supported. `depth` counts the groups around `node`. */
function findUnsupported(node: AST.Node, depth: number): string | undefined {
  if (node.type === 'Backreference') return `it contains a back reference, \`${node.raw}\``;
  if (node.type === 'Assertion' && 'alternatives' in node)
    return `it contains a ${node.kind}, \`${node.raw.slice(0, node.kind === 'lookahead' ? 3 : 4)}…)\``;
  if (node.type === 'Group' && node.modifiers !== null) return 'it contains a group with flags';
  if (depth > maxDepth) return tooDeep;
  for (const child of childrenOf(node)) {
    const fault = findUnsupported(child, 'alternatives' in child ? depth + 1 : depth);
    if (fault !== undefined) return fault;
  }
  return undefined;
}

function childrenOf(node: AST.Node): readonly AST.Node[] {
  if ('alternatives' in node) return node.alternatives;
  if (node.type === 'Quantifier') return [node.element];
  return node.type === 'Alternative' ? node.elements : [];
}

/** Counts characters and branches, with all repetitions expanded. */
function measure(node: AST.Node): number {
  const children = childrenOf(node);
  const size = children.reduce((sum, child) => sum + measure(child), 0);
  if (node.type === 'Quantifier')
    return node.max === 0 ? 0 : (size + 1) * (node.max === Infinity ? node.min + 1 : node.max);
  if ('alternatives' in node) return children.length > 1 ? size + children.length : size;
  return node.type === 'Alternative' ? size : 1;
}

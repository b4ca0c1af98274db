/** Finds the variable or key that a string names in Jinja code, from the tokens before it. */

/** A path into a value. Null matches any key or list item. */
export type ValueKeys = readonly (string | null)[];

interface Token {
  readonly kind: string;
  readonly text: string;
  readonly keys: ValueKeys | undefined;
}

/** Deeper paths, and longer calls and pipelines, are not followed, so that the work stays linear. */
const maxDepth = 32;
const maxTokens = 64;

/** Matches filters that take an attribute name and look it up in each item. */
const attributeCall = /\| (?:(?:select|reject)attr \(|groupby \(|\w+ \( attribute =)$/;
const lookupCall = /\b(?:lookup|query|q) \( ["'](?:ansible\.builtin\.)?vars["'] ,$/;
const extractName = /^["']?(?:ansible\.builtin\.)?extract["']?$/;
const comma: Token = { kind: 'operator', text: ',', keys: undefined };
const keepsItems = /^(?:list|sort|unique|reverse|select|reject|selectattr|rejectattr)$/;

/**
 * A string names a key in `a['key']`, `a.get('key')`, `a | map(attribute='key')`,
 * `names | map('extract', a, 'key')`, `lookup('vars', 'key')` and similar calls.
 */
export function keysOfString(
  key: string,
  before: readonly Token[],
  nextWord: string | undefined,
): ValueKeys | undefined {
  const tokens = before.slice(-maxTokens);
  const lead = tokens
    .slice(-5)
    .map(({ text }) => text)
    .join(' ');
  const isWhole = [')', ',', ']', undefined].includes(nextWord);
  const extracted = isWhole ? findExtracted(tokens) : undefined;
  if (extracted !== undefined) return appendKey(extracted, key);
  if (lead.endsWith('[') && nextWord === ']') return appendKey(tokens.at(-2)?.keys, key);
  if (lead.endsWith('. get (')) return appendKey(tokens.at(-4)?.keys, key);
  if (isWhole && lookupCall.test(lead)) return [key];
  const call = attributeCall.exec(lead)?.[0].split(' ');
  return call && appendKey(findItemKeys(tokens.slice(0, -call.length)), key);
}

/** Extends a path. `hostvars[host]` resets it, since that refers to the variables of a host. */
export function appendKey(keys: ValueKeys | undefined, key: string | null): ValueKeys | undefined {
  if (keys === undefined || keys.length > maxDepth) return undefined;
  return keys[0] === 'hostvars' ? [] : [...keys, key];
}

/** The value in which `extract` looks up the next string, if the tokens end where its further keys are. */
function findExtracted(tokens: readonly Token[]): ValueKeys | undefined {
  const [last, earlier] = [tokens.at(-1), tokens.at(-2)];
  // In a list of keys, each continues the one before it.
  if (last?.text === ',' && earlier?.kind === 'string') {
    const isInList = findOpening(tokens, '[', ']') > findOpening(tokens, '(', ')');
    return isInList && findExtracted(tokens.slice(0, -2)) ? earlier.keys : undefined;
  }
  const rest = last?.text === '[' ? tokens.slice(0, -1) : tokens;
  const separator = rest.at(-2)?.text === 'morekeys' ? -3 : -1;
  if (rest.at(separator)?.text !== ',') return undefined;
  const upToContainer = rest.slice(0, separator);
  const start = findContainer(upToContainer);
  if (start === undefined || upToContainer.slice(start).some(({ text }) => text === ','))
    return undefined;
  return appendKey(upToContainer.at(-1)?.keys, null);
}

/** Where the container starts, if the innermost open call is `extract(` or `map('extract',`. */
function findContainer(tokens: readonly Token[]): number | undefined {
  const opening = findOpening(tokens, '(', ')');
  const filter = tokens[opening - 1]?.text ?? '';
  if (extractName.test(filter)) return opening + 1;
  const isMapped = filter === 'map' && extractName.test(tokens[opening + 1]?.text ?? '');
  return isMapped ? opening + 3 : undefined;
}

/** The path of each item of the value with which the tokens end. */
function findItemKeys(tokens: readonly Token[]): ValueKeys | undefined {
  const last = tokens.at(-1);
  if (last?.keys !== undefined) return appendKey(last.keys, null);
  const inside = tokens.slice(0, -1);
  const name = last?.text === ')' ? findOpening(inside, '(', ')') - 1 : tokens.length - 1;
  const { kind, text = '' } = tokens[name] ?? {};
  if (name < 1) return undefined;
  if (kind === 'filter' && keepsItems.test(text)) return findItemKeys(tokens.slice(0, name - 1));
  if (kind === 'function' && text === 'values') return appendKey(tokens[name - 2]?.keys, null);
  if (text !== 'map' || findContainer(inside) === undefined) return undefined;
  const argument = inside.at(-1);
  return argument?.kind === 'string' ? argument.keys : findExtracted([...inside, comma]);
}

/** The index of the innermost bracket that is still open, or -1. */
function findOpening(tokens: readonly Token[], open: string, close: string): number {
  let depth = 0;
  return tokens.findLastIndex(({ text }) => {
    if (text === close) depth++;
    return text === open && depth-- === 0;
  });
}

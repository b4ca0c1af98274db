/**
 * Selects hosts by Ansible's patterns, such as `web:&site_a:!old`, in Ansible's order: first the patterns without a
 * sign, then those with `&`, then those with `!`, regardless of their position. A pattern is the name of a host or
 * group, a glob, or `~` with a regular expression; names and globs can have a subscript. Follows Ansible's
 * `InventoryManager`.
 * Loads late: only `hosts --limit` and the editor need it.
 */
import { describeDisabled, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { regexMatcher } from '../../inventory/expr/expressions.js';
import { counted } from '../../base/text/counted.js';
import { memo } from '../../base/data/memo.js';
import type { Spanned } from '../../base/source/source.js';
import { nearest, didYouMean } from '../../base/text/suggest.js';
import { carrierPrefix } from './carriers.js';
import { compileGlob } from '../../inventory/hosts/patterns/glob.js';
import type { ReadInventory } from './read-back.js';
import { controllerNames } from '../../base/text/ansible-names.js';

type HostPattern = Spanned<string>;

/**
 * Returns the hosts that the patterns select: all hosts if there are no patterns, and none if there
 * is an error.
 */
export function matchHosts(
  inventory: ReadInventory,
  patterns: readonly HostPattern[],
): Outcome<readonly string[]> {
  if (patterns.length === 0) return { value: inventory.membersOf('all'), diagnostics: [] };
  const diagnostics: Diagnostic[] = [];
  const hostsByPattern = new Map<string, readonly string[]>();
  const matching = (pattern: HostPattern): readonly string[] =>
    memo(hostsByPattern, pattern.value, () => matchOne(inventory, pattern, diagnostics));
  let selectedHosts = new Set<string>();
  for (const pattern of inOrder(patterns)) {
    const { value } = pattern;
    if (inventory.hosts.has(value)) selectedHosts.add(value);
    else if (value.startsWith('!'))
      for (const host of matching(unsigned(pattern))) selectedHosts.delete(host);
    else if (value.startsWith('&')) {
      const matchedHosts = new Set(matching(unsigned(pattern)));
      selectedHosts = new Set([...selectedHosts].filter((host) => matchedHosts.has(host)));
    } else for (const host of matching(pattern)) selectedHosts.add(host);
  }
  return {
    value: diagnostics.some((diagnostic) => diagnostic.severity === 'error')
      ? []
      : [...selectedHosts],
    diagnostics,
  };
}

/** Without a pattern that adds hosts, `&` and `!` apply to all hosts. */
function inOrder(patterns: readonly HostPattern[]): readonly HostPattern[] {
  const signed = (sign: string): readonly HostPattern[] =>
    patterns.filter(({ value }) => value.startsWith(sign));
  const regular = patterns.filter(({ value }) => !/^[!&]/.test(value));
  const [first] = patterns;
  const everything = first === undefined ? [] : [{ value: 'all', span: first.span }];
  return [...(regular.length === 0 ? everything : regular), ...signed('&'), ...signed('!')];
}

function unsigned({ value, span }: HostPattern): HostPattern {
  return { value: value.slice(1), span: { ...span, start: Math.min(span.start + 1, span.end) } };
}

function matchOne(
  inventory: ReadInventory,
  pattern: HostPattern,
  diagnostics: Diagnostic[],
): readonly string[] {
  if (pattern.value === '') {
    diagnostics.push(
      diagnostic('ansible/host-pattern', pattern.span, 'expected a pattern after `&` or `!`', {
        help: 'write the pattern directly after the sign, without a space',
      }),
    );
    return [];
  }
  const { expression, subscript } = splitSubscript(pattern.value);
  const hosts = enumerate(
    inventory,
    { value: expression, span: { ...pattern.span, end: pattern.span.start + expression.length } },
    diagnostics,
  );
  if (hosts.length === 0 || subscript === undefined) return hosts;
  const taken = subscript(hosts);
  if (taken === undefined)
    diagnostics.push(
      diagnostic(
        'ansible/host-pattern',
        pattern.span,
        `\`${pattern.value}\` is out of range: \`${expression}\` matches ${counted(hosts.length, 'host')}`,
      ),
    );
  return taken ?? [];
}

type Subscript = (hosts: readonly string[]) => readonly string[] | undefined;

/**
 * Parses `x[0]`, `x[-1]`, `x[0:2]` (both ends included) and `x[1:]`. In a regular expression,
 * brackets are never a subscript.
 */
function splitSubscript(pattern: string): {
  readonly expression: string;
  readonly subscript: Subscript | undefined;
} {
  const match = pattern.startsWith('~')
    ? null
    : /^(.+)\[(?:(-?[0-9]+)|([0-9]+)[:-]([0-9]*))\]$/su.exec(pattern);
  if (match === null) return { expression: pattern, subscript: undefined };
  const [, expression = '', single, from = '0', to = ''] = match;
  const hostAt =
    (index: number): Subscript =>
    (hosts) => {
      const host = hosts.at(index);
      return host === undefined ? undefined : [host];
    };
  if (single !== undefined) return { expression, subscript: hostAt(Number(single)) };
  const start = Number(from);
  // Ansible treats an end of 0 as missing.
  return {
    expression,
    subscript:
      to !== '' && Number(to) === 0
        ? hostAt(start)
        : (hosts) => hosts.slice(start, to === '' ? undefined : Number(to) + 1),
  };
}

/**
 * Lists the members of matching groups, then the hosts whose names match. If a group matches, host
 * names are tried only if the pattern contains a wildcard or dot.
 */
function enumerate(
  inventory: ReadInventory,
  pattern: HostPattern,
  diagnostics: Diagnostic[],
): readonly string[] {
  const { value } = pattern;
  const matches = matcherOf(pattern, diagnostics);
  if (matches === undefined) return [];
  const groups = [...inventory.groups.keys()].filter(matches);
  const matchedHosts = groups.flatMap((group) => inventory.membersOf(group));
  if (groups.length === 0 || value.startsWith('~') || /[.?*[]/.test(value))
    for (const host of inventory.hosts) if (matches(host)) matchedHosts.push(host);
  if (matchedHosts.length === 0 && groups.length === 0)
    diagnostics.push(noMatch(inventory, pattern));
  if (groups.some(isCarrier) && !value.includes(carrierPrefix)) {
    const intended = new Set(
      groups.flatMap((group) => (isCarrier(group) ? [] : inventory.membersOf(group))),
    );
    const added = new Set(matchedHosts.filter((host) => !intended.has(host) && !matches(host)));
    if (added.size > 0) diagnostics.push(carrierMatch(pattern, added.size));
  }
  return matchedHosts;
}

function isCarrier(group: string): boolean {
  return group.startsWith(carrierPrefix);
}

function carrierMatch({ value, span }: HostPattern, count: number): Diagnostic {
  return diagnostic(
    'ansible/carrier-match',
    span,
    `\`${value}\` also matches groups named \`${carrierPrefix}…\`, which adds ${counted(count, 'host')}`,
    { help: 'Ansible selects them too; use a pattern that does not fit these names' },
  );
}

function matcherOf(
  { value, span }: HostPattern,
  diagnostics: Diagnostic[],
): ((text: string) => boolean) | undefined {
  if (!value.startsWith('~')) return compileGlob(value);
  const compiled = regexMatcher(value.slice(1));
  const report = (reason: string): void => {
    diagnostics.push(
      diagnostic(
        'ansible/host-pattern',
        span,
        `invalid regular expression \`${value}\`: ${reason.replace(/^regular expression: /, '')}`,
        { help: 'a pattern that starts with `~` is a Python regular expression' },
      ),
    );
  };
  if ('fault' in compiled) {
    report(compiled.fault);
    return undefined;
  }
  let isSlow = false;
  return (text) => {
    const isMatch = isSlow ? false : compiled(text);
    if (isMatch === undefined) report('matching takes too long');
    isSlow ||= isMatch === undefined;
    return isMatch === true;
  };
}

function noMatch(inventory: ReadInventory, { value, span }: HostPattern): Diagnostic {
  const { groups, hosts } = inventory;
  const disabled = inventory.disabled?.find(({ name }) => name === value);
  if (disabled !== undefined)
    return diagnostic('ansible/no-match', span, describeDisabled(disabled), {
      related: [locateDisabling(disabled)],
      help: 'Ansible does not know it; `--include-disabled` brings it back for one command',
    });
  if (controllerNames.has(value))
    return diagnostic('ansible/no-match', span, `\`${value}\` is not a host in the inventory`, {
      help: 'Ansible creates it implicitly, without variables; to include it here, add it to `hosts`',
    });
  const near = nearest(value, [...groups.keys(), ...hosts]);
  return diagnostic('ansible/no-match', span, `\`${value}\` does not match any host or group`, {
    help: near === undefined ? undefined : didYouMean(near),
  });
}

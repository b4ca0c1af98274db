/**
 * Selects the hosts of Ansible's groups by its patterns, such as `web:&site_a:!old`, in Ansible's order. A pattern is
 * the name of a host or group, a glob, or `~` with a regular expression; names and globs can have a subscript.
 * Follows Ansible's `InventoryManager`.
 * Loads late: only `hosts --limit` and the editor need it.
 */
import { describeDisabled, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { regexMatcher } from '../../formats/jinja/expressions.js';
import { counted } from '../../base/text/counted.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Spanned } from '../../base/source/source.js';
import { nearest, didYouMean } from '../../base/text/suggest.js';
import { carrierPrefix } from './carriers.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import {
  combineTerms,
  missingTerm,
  readTerm,
  splitSubscript,
  type Term,
} from '../../inventory/patterns/terms.js';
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
  const hostsByPattern = new Map<string, ReadonlySet<string>>();
  const hostsOf = (term: Term): ReadonlySet<string> =>
    term.sign === '' && inventory.hosts.has(term.value)
      ? new Set([term.value])
      : memo(hostsByPattern, term.value, () => new Set(matchOne(inventory, term, diagnostics)));
  const selectedHosts = combineTerms(patterns.map(readTerm), hostsOf, () =>
    inventory.membersOf('all'),
  );
  return {
    value: diagnostics.some((diagnostic) => diagnostic.severity === 'error')
      ? []
      : [...selectedHosts],
    diagnostics,
  };
}

function matchOne(
  inventory: ReadInventory,
  pattern: HostPattern,
  diagnostics: Diagnostic[],
): readonly string[] {
  if (pattern.value === '') {
    diagnostics.push(
      diagnostic('ansible/host-pattern', pattern.span, missingTerm.message, {
        help: missingTerm.help,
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

/** `nearest` limits its work for each list, so all unknown names share one. */
const listNames = oncePerObject(({ groups, hosts }: ReadInventory) => [...groups.keys(), ...hosts]);

function noMatch(inventory: ReadInventory, { value, span }: HostPattern): Diagnostic {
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
  const near = nearest(value, listNames(inventory));
  return diagnostic('ansible/no-match', span, `\`${value}\` does not match any host or group`, {
    help: near === undefined ? undefined : didYouMean(near),
  });
}

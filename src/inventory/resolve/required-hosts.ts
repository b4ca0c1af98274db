/** Which hosts a declaration with `required` binds. Its pattern has the rules of a tag's `match`. */
import { pushAll } from '../../base/data/arrays.js';
import { once, memo } from '../../base/data/memo.js';
import { hasErrors, type Outcome, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { compileWildcard, isWildcard, readMatch } from '../patterns/read-match.js';
import { combineTerms, type Term } from '../patterns/terms.js';
import { reportUnknownTerm } from '../patterns/unknown-term.js';
import type { Inventory } from '../model/inventory.js';
import type { DeclaredVariable } from '../types/declared-variables.js';
import type { ResolvedHost } from './resolved-host.js';

/** Maps each declaration that has a pattern to its hosts among `hosts`. A pattern with a mistake binds none. */
export function findBoundHosts(
  declared: readonly DeclaredVariable[],
  inventory: Inventory,
  hosts: readonly ResolvedHost[],
): Outcome<ReadonlyMap<DeclaredVariable, ReadonlySet<ResolvedHost>>> {
  const listNames = once(
    () =>
      new Map<string, unknown>([
        ...inventory.tags,
        ...(inventory.allHosts ?? inventory.hosts).map((host) => [host.name, host] as const),
      ]),
  );
  const selected = new Map<string, ReadonlySet<ResolvedHost>>();
  const hostsOf = (term: Term): ReadonlySet<ResolvedHost> =>
    memo(selected, term.value, (value) => {
      const matches = compileWildcard(term);
      const hasTag = ({ tags }: ResolvedHost): boolean => tags.some(({ name }) => name === value);
      return new Set(
        hosts.filter(
          (one) =>
            value === 'all' || (inventory.tags.has(value) ? hasTag(one) : matches(one.host.name)),
        ),
      );
    });
  const diagnostics: Diagnostic[] = [];
  const value = new Map<DeclaredVariable, ReadonlySet<ResolvedHost>>();
  for (const variable of declared) {
    const { required: span, name } = variable;
    if (typeof span === 'boolean') continue;
    const read = readMatch({ ...span, texts: [{ value: span.value, span }] });
    const context = {
      inventory,
      names: listNames(),
      hasSources: inventory.hosts.some(({ definition }) => definition.record),
    };
    const faults = read.ok
      ? read.value
          .filter(
            (term) => term.value !== 'all' && !isWildcard(term) && !listNames().has(term.value),
          )
          .map((term) => reportUnknownTerm(`\`required\` of \`${name}\``, term, context))
      : [read.error];
    pushAll(diagnostics, faults);
    value.set(
      variable,
      read.ok && !hasErrors(faults) ? combineTerms(read.value, hostsOf, () => hosts) : new Set(),
    );
  }
  return { value, diagnostics };
}

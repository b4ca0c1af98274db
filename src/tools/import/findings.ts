/**
 * Reports what users should review after a conversion:
 * - values that won only by alphabetical order, by the depth of unrelated groups, or by being set
 *   in a file;
 * - values that were omitted, were moved to hosts, or now replace a map.
 * Each cause gets one warning, which lists the affected variables and hosts.
 */
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { identical } from '../../inventory/resolve/unify.js';
import { markerOf } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Span } from '../../base/source/source.js';
import type { GroupValue } from './contests.js';
import type { ImportedGroup } from './group-tree.js';
import type { Omission } from '../../ansible/ask/omission.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { Plan } from './plan.js';
import type { Sources } from './read-sources.js';
import { hostValueSpan, spanIn } from './source-spans.js';
import { agreeing, someNames } from '../../base/text/some-names.js';

/** Returns the values that the plan omits, and all warnings about the plan. */
export function findingsOf(plan: Plan, sources: Sources): Outcome<readonly Omission[]> {
  const losers = omittedValues(plan, sources);
  return {
    value: losers.value,
    diagnostics: [
      ...conflicts(plan, sources),
      ...losers.diagnostics,
      ...movedVariables(plan, sources),
      ...replacedMaps(plan, sources),
    ],
  };
}

function groupSpan(sources: Sources, { name }: Pick<Owner, 'name'>, variable?: string): Span {
  return spanIn(sources, { kind: 'group', name }, variable);
}

interface Conflict {
  readonly code: Code;
  readonly variable: string;
  readonly winner: ImportedGroup;
  readonly loser: ImportedGroup;
  readonly hosts: readonly string[];
}

function conflicts(plan: Plan, sources: Sources): Diagnostic[] {
  const allConflicts = plan.contests.flatMap(({ variable, candidates, outcomes }) =>
    outcomes.flatMap(({ winners, hosts }) =>
      candidates.flatMap((loser): Conflict[] => {
        const winner = winners.at(-1);
        if (winner === undefined || winners.includes(loser)) return [];
        const code = conflictCode(plan, winner, loser);
        return code === undefined
          ? []
          : [{ code, variable, winner: winner.group, loser: loser.group, hosts }];
      }),
    ),
  );
  const pairs = groupedBy(allConflicts, ({ winner, loser }) => `${winner.rank} ${loser.rank}`);
  // Groups share one message if their overridden variables, the winning group and the reason all
  // match.
  const causes = groupedBy(pairs.values(), (pair) => {
    const [{ code, winner, loser }] = pair;
    return JSON.stringify([
      code,
      winner.rank,
      loser.depth,
      [...new Set(pair.map(({ variable }) => variable))],
    ]);
  });
  return [...causes.values()].map(([first, ...rest]) => {
    const cause = [...first, ...rest.flat()] as const;
    const [{ code, variable, winner, loser }] = cause;
    const span = groupSpan(sources, loser, variable);
    return diagnostic(code, groupSpan(sources, winner, variable), conflictText(cause), {
      related: span === sources.span ? [] : [{ span, message: `\`${loser.name}\` sets it here` }],
      help: 'check that this is intended; the result keeps the winning value',
    });
  });
}

/**
 * Returns the code that explains why one value wins over another, or undefined if the user chose
 * the winner with a child group or a priority.
 */
function conflictCode({ tree }: Plan, winner: GroupValue, loser: GroupValue): Code | undefined {
  const [winnerGroup, loserGroup] = [winner.group, loser.group];
  if (winnerGroup === loserGroup || identical(winner.value, loser.value)) return undefined;
  if (winnerGroup.rank < loserGroup.rank) return 'import/file-over-inline';
  if (loserGroup.rank === 0 || tree.ancestors.get(winnerGroup.name)?.has(loserGroup.name) === true)
    return undefined;
  if (winnerGroup.depth > loserGroup.depth) return 'import/unrelated-depth';
  return winnerGroup.priority === loserGroup.priority ? 'import/alphabetical-order' : undefined;
}

function conflictText(cause: readonly [Conflict, ...Conflict[]]): string {
  const [{ code, winner, loser }] = cause;
  const variables = cause.map(({ variable }) => variable);
  const hosts = someNames(cause.flatMap((conflict) => conflict.hosts));
  const losers = cause.map((conflict) => conflict.loser.name);
  const subject = `${someNames(variables)} of group \`${winner.name}\``;
  const verb = `${agreeing(variables, 'overrides the value', 'override the values')} from ${someNames(losers)}`;
  if (code === 'import/alphabetical-order')
    return `${subject} ${verb} on ${hosts} only because of alphabetical order`;
  if (code === 'import/unrelated-depth')
    return `${subject} (depth ${winner.depth}) ${verb} (depth ${loser.depth}) on ${hosts}, although neither group contains the other`;
  return `${subject} ${verb} on ${hosts}, although ${someNames(losers)} ${agreeing(losers, 'is', 'are')} more specific: variables files win over inline values`;
}

/** Reports group values that no host gets, including those of `ungrouped` if it has no hosts. */
function omittedValues({ tree, retained }: Plan, sources: Sources): Outcome<readonly Omission[]> {
  const { groups, groupVars } = sources.inventory;
  const losers = tree.groups.map((group) => ({
    name: group.name,
    variables: [...group.vars.keys()].filter((name) => retained.get(group)?.has(name) !== true),
  }));
  if (groups.get('ungrouped')?.hosts.length === 0)
    losers.push({ name: 'ungrouped', variables: [...(groupVars.get('ungrouped')?.keys() ?? [])] });
  const describe = (group: string, variables: readonly string[]): string =>
    `${someNames(variables)} of group \`${group}\` ${agreeing(variables, 'never takes effect and is', 'never take effect and are')} omitted`;
  return {
    value: losers.flatMap((group) =>
      group.variables.map((variable) => ({
        kind: 'value',
        count: 1,
        span: groupSpan(sources, group, variable),
        text: describe(group.name, [variable]),
      })),
    ),
    diagnostics: losers
      .filter(({ variables }) => variables.length > 0)
      .map((group) =>
        diagnostic(
          'import/unused-value',
          groupSpan(sources, group, group.variables[0]),
          describe(group.name, group.variables),
        ),
      ),
  };
}

function movedVariables({ moved, tree }: Plan, sources: Sources): Diagnostic[] {
  const causes = groupedBy(moved, ({ reason, variable }) =>
    reason === 'ungrouped' ? undefined : `${reason} ${variable}`,
  );
  return [...causes.values()].map((cause) => {
    const [{ variable, reason, host }] = cause;
    const hosts = someNames(cause.map((move) => move.host));
    const explanation =
      reason === 'vanished'
        ? `is missing on ${hosts} although a group sets it, so these hosts get \`!unset\``
        : `is set on ${hosts} directly: no order of tags produces this value`;
    return diagnostic(
      'import/host-variable',
      hostValueSpan(sources, tree, host, variable),
      `\`${variable}\` ${explanation}`,
    );
  });
}

/** Warns about maps that get `!replace`, once for each variable and kind of owner. */
function replacedMaps({ tags, hosts }: Plan, sources: Sources): Diagnostic[] {
  const maps = (['group', 'host'] as const).flatMap((kind) =>
    (kind === 'group' ? tags : hosts).flatMap(({ name, vars }) =>
      vars
        .filter(({ value }) => markerOf(value) === '!replace')
        .map((map) => ({ kind, name, variable: map.name })),
    ),
  );
  return [...groupedBy(maps, ({ kind, variable }) => `${kind} ${variable}`).values()].map(
    (cause) => {
      const [first] = cause;
      const names = cause.map(({ name }) => name);
      return diagnostic(
        'import/replaced-map',
        spanIn(sources, first, first.variable),
        `the map \`${first.variable}\` of ${first.kind}${agreeing(names, '', 's')} ${someNames(names)} replaces a map of lower precedence, so it gets \`!replace\``,
      );
    },
  );
}

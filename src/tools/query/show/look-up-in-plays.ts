/** `get --playbook`: the value on which the plays of a host agree, with warnings unless it is certain. */
import { warnOfGaps } from '../../../ansible/playbooks/gap-messages.js';
import { describePlay, lineOf } from '../../../ansible/playbooks/model.js';
import { warnOfHiddenValues } from '../../../ansible/analysis/plays/hidden-values.js';
import { viewEachPlay, type PlayView } from '../../../ansible/analysis/plays/named-plays.js';
import { asAgreeing } from '../../../ansible/analysis/plays/agreeing-plays.js';
import { narrowTo, type Plays } from '../../../ansible/analysis/plays/open-plays.js';
import { warnOfPossiblePlays } from '../../../ansible/analysis/plays/play-warnings.js';
import { findUncertainty } from '../../../ansible/analysis/plays/possible-values.js';
import { fail, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { identical } from '../../../inventory/resolve/unify.js';
import { dropOutranked, lookUpValue, type NoValue } from './look-up-value.js';

export interface PlaysLookUp {
  /** The plays that have a value at the path, or all that apply if none has. */
  readonly views: readonly PlayView[];
  readonly warnings: readonly Diagnostic[];
}

export function lookUpInPlays(whole: Plays, listed: ResolvedHost, path: string): PlaysLookUp {
  const name = /^(?:vars\.)?([^.[]*)/.exec(path)?.[1] ?? '';
  const plays = asAgreeing(
    name === '' || name === 'vars' ? whole : narrowTo(whole, whole.nameInAnsible(name)),
  );
  const hostOf = ({ value }: PlayView): ResolvedHost => value.hosts[0] ?? listed;
  const all = viewEachPlay(plays, [listed]);
  const withValue = all.filter(
    (view) => lookUpValue(hostOf(view), view.value.inventory, path, true).ok,
  );
  const uncertainties = all.map((view) => findUncertainty(plays, view.scope, hostOf(view), name));
  const origins = new Set(
    uncertainties.flatMap(({ values }) =>
      values.map(({ span, origin }) => `${lineOf(span)} (${origin})`),
    ),
  );
  const unread = all.flatMap((view) =>
    dropOutranked(view.diagnostics, hostOf(view), view.value.inventory, path),
  );
  const places =
    [...origins].slice(0, 3).join(', ') + (origins.size > 3 ? ` and ${origins.size - 3} more` : '');
  return {
    views: withValue.length > 0 ? withValue : all,
    warnings: [
      ...new Map(unread.map((warning) => [warning.message, warning])).values(),
      ...warnOfHiddenValues(all, (own) => own === name),
      ...warnOfPossiblePlays(all, (own) => own === name),
      ...warnOfGaps([...plays.project.gaps, ...uncertainties.flatMap(({ gaps }) => gaps)]),
      ...(origins.size === 0
        ? []
        : [
            diagnostic(
              'ansible/uncertain-value',
              nowhere,
              `\`${name}\` may be ${withValue.length > 0 ? 'overridden' : 'set'} by ${places}`,
            ),
          ]),
    ],
  };
}

/** `values` has the result of each view. Names no value, which may be a secret. */
export function agreeOn(
  views: readonly PlayView[],
  values: readonly Result<Node, NoValue>[],
  { host, path }: { readonly host: string; readonly path: string },
): Result<Node, NoValue> {
  const [first] = values;
  if (first === undefined)
    return fail({
      message: `no play of the playbook applies to \`${host}\``,
      help: "omit `--playbook` for the inventory's value",
    });
  const failure = values.find((value) => !value.ok);
  if (failure !== undefined || !first.ok) return failure ?? first;
  const distinct: Node[] = [];
  const examples = views.filter((_view, index) => {
    const value = values[index];
    if (value?.ok !== true || distinct.some((other) => identical(other, value.value))) return false;
    return distinct.push(value.value) > 0;
  });
  if (examples.length === 1) return first;
  return fail({
    message: `the plays disagree about \`${path}\` of \`${host}\`: ${examples.map(({ scope }) => describePlay(scope.play)).join(', ')}`,
    help: '`explain` with the same arguments shows the value of each',
  });
}

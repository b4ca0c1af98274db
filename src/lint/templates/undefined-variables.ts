/**
 * Finds a value of the inventory that needs a variable which nothing sets for some host:
 *
 *     db_url: "postgres://{{ db_host }}/shop"    # web2 has no `db_host`
 *
 * A variable in a branch of a condition, or before `default` or `mandatory`, is not needed. Nothing is reported if a
 * play or role sets the variable, or if the project passes it with `-e`.
 *
 * The variable may still be meant to come from `-e`, so a warning needs a *sign* of a mistake, such as an unused
 * `db_hots` on that host (`mistake-signs.ts`). Without a sign the finding is a hint, which leaves out the hosts for
 * which an encrypted file, a missing file or a missing role could set the variable.
 */
import { isGiven } from '../../analysis/search/given-names.js';
import { listDefinitions, sortSetters } from '../../analysis/names/setters.js';
import { findSettingSource, hiddenValueTester } from '../../analysis/names/unseen-on-hosts.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import { findFirstRead } from '../../analysis/playbooks/reads.js';
import { listNeeded, type NeededVariable } from '../../analysis/names/needed-variables.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { someNames } from '../../base/text/some-names.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { scopeViewer } from '../plays/scope-views.js';
import { asHint } from '../seriousness.js';
import { openMistakeSigns, type Sign } from './mistake-signs.js';
import { listTemplated, type TemplatedValue } from './templated-values.js';
import { playsOf } from '../plays/ask-project.js';
import { hintIf } from '../plays/shape-findings.js';

/** A variable that a `value` of the inventory always reads. */
interface Need extends NeededVariable {
  readonly value: TemplatedValue;
}

/** A need that is not met: `hosts` have the value, and lack the variable that it reads. */
interface Lack extends Need {
  readonly hosts: readonly HostLayers[];
  /** True if other hosts with the value have the variable. */
  readonly worksElsewhere: boolean;
}

export function findUndefinedVariables(
  files: LintedFiles,
  linted: LintedHosts,
): readonly Foldable[] {
  const { values, findWinner, isSetForAll } = listTemplated(linted);
  // A `guard` is a condition or filter that protects the read. `isGiven` is true for Ansible's own variables.
  const needs = values.flatMap((value) =>
    listNeeded(value.entry.value).flatMap((need) =>
      need.guard.kind === 'none' && !isGiven(need.name) && !isSetForAll(need.name)
        ? { ...need, value }
        : [],
    ),
  );
  const judgeLacks = createLackJudge(files, linted);
  const lacks = needs.flatMap((need): Lack | [] => {
    const hostsWithValue = need.value.listHosts();
    // `findWinner` gives the definition that a host gets from the inventory, if it has any.
    const hosts = hostsWithValue.filter((host) => findWinner(host, need.name) === undefined);
    return hosts.length === 0
      ? []
      : { ...need, hosts, worksElsewhere: hosts.length < hostsWithValue.length };
  });
  return [...groupedBy(lacks, ({ name }) => name)].flatMap(judgeLacks);
}

/** Gives at most one finding for all the lacks of one variable. */
type LackJudge = (variable: [name: string, lacks: readonly Lack[]]) => Foldable | [];

function createLackJudge(files: LintedFiles, linted: LintedHosts): LackJudge {
  const { use, folders, sources } = files;
  const { project } = use;
  // Whether a plugin, file or role that was not read may set any variable for a host.
  const mayBeHidden = hiddenValueTester(use, playsOf(project, linted));
  const findSign = openMistakeSigns(files, linted, mayBeHidden);
  // The paths of this inventory and its variables folders. A definition outside them belongs to another environment.
  const listInventoryPaths = once(() =>
    [...folders, ...sources].map(({ path }) => project.files.realPath(path)),
  );
  const listViews = once(() => [...scopeViewer(project, linted)()]);
  // Whether a play certainly runs on one of the lacking hosts, and reads the value there.
  const isReadByPlay = ({ value, hosts }: Lack): boolean => {
    const lacking = new Set(hosts);
    return listViews().some(
      ({ scope, certain: certainHosts }) =>
        certainHosts.some((host) => lacking.has(host)) && findFirstRead(project, scope, value.name),
    );
  };
  return ([name, lacks]) => {
    // The definitions by their origin: this `inventory`, an `other environment`, or the `run` (plays, roles and tasks),
    // which may give any host a value.
    const setters = sortSetters(listDefinitions(files, name), use, listInventoryPaths());
    // `linted.gaps` are the sources of the inventory that were not read, such as `aws_ec2.yml`.
    const unreadSourceMaySet = linted.gaps.some(
      (source) => source.mayChangeKnownHosts && source.mayName(name),
    );
    if (unreadSourceMaySet || setters.has('run') || isPassed(project, name)) return [];
    // Names an unread source that may give these hosts the variable, as by adding them to a group that sets it.
    const findUnreadSource = ({ hosts }: Lack): string | undefined =>
      findSettingSource(linted.gaps, hosts, setters.get('inventory') ?? [])?.label;
    // The first lack with a sign of a mistake is the finding for this variable.
    for (const lack of lacks) {
      const sign = findSign(lack, setters.get('other environment') ?? []);
      if (sign === undefined) continue;
      const source = findUnreadSource(lack);
      // The message names an unread source or an unread file, but only a source lowers the warning to a hint.
      const unreadSetter =
        source ?? (lack.hosts.some(mayBeHidden) ? 'a file that was not read' : undefined);
      return { diagnostic: hintIf(source !== undefined, report(lack, lacks, sign, unreadSetter)) };
    }
    // Without a sign, only the hosts that certainly lack it get a hint. A shared value may need a variable that only
    // some of its hosts have, which is fine unless a play reads the value on the others.
    const certainLacks = lacks
      .filter((lack) => findUnreadSource(lack) === undefined)
      .map((lack) => ({ ...lack, hosts: lack.hosts.filter((host) => !mayBeHidden(host)) }))
      .filter((lack) => lack.hosts.length > 0 && (!lack.worksElsewhere || isReadByPlay(lack)));
    return certainLacks[0] ? toHint(name, report(certainLacks[0], certainLacks)) : [];
  };
}

const maxRelated = 3;

/** `unreadSetter` names a source or file that was not read, and that may set the variable. */
function report(
  lack: Lack,
  lacksOfVariable: readonly Lack[],
  sign?: Sign,
  unreadSetter?: string,
): Diagnostic {
  const { name, value, hosts, span } = lack;
  const hostNames = [...new Set(hosts.map((host) => host.name))];
  const inOtherValues = lacksOfVariable
    .filter((other) => other.value.name !== value.name)
    .slice(0, maxRelated);
  const message = `\`${value.name}\` needs \`${name}\`, which nothing sets for ${someNames(hostNames)}${unreadSetter ? `, unless ${unreadSetter} does` : ''}`;
  return diagnostic('lint/undefined-variable', span, message, {
    help: sign?.help ?? 'set it, or pass it with `-e`',
    related: [
      ...(sign ? [sign.place] : []),
      ...inOtherValues.map((other) => ({
        span: other.span,
        message: `\`${other.value.name}\` needs it too`,
      })),
    ],
  });
}

/** Makes a hint of a finding. The hints of one file are printed as one, with the message of `describe`. */
function toHint(name: string, finding: Diagnostic): Foldable {
  const describe = (names: readonly string[]): string =>
    `values in this file need ${someNames(names)}, which nothing sets for some of their hosts`;
  return { diagnostic: asHint(finding), fold: { key: finding.span.source.path, name, describe } };
}

/**
 * Finds a value of a host or group that a play never sees, because the play or a role sets the variable with a higher
 * precedence:
 *
 *     http_port: 8080    # group_vars/web.yml
 *     http_port: 80      # roles/web/vars/main.yml, which wins
 *
 * Only a certain loss counts. `set_fact`, encrypted files and missing roles are ignored: they may change which value
 * wins, but not that this one loses. The finding is a hint if another play does see the value. `play-losses.ts` does
 * the search.
 */
import { findUses, lineAround } from '../../analysis/search/uses.js';
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { isFileLayer, isLink } from '../../analysis/vars-use/other-uses.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { stringsAt } from '../../analysis/playbooks/fields.js';
import { describePlay, type Play, type Project } from '../../analysis/playbooks/model.js';
import { findFirstRead } from '../../analysis/playbooks/reads.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, textAt } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isShown } from '../is-shown.js';
import { openDoubts } from '../precedence/doubts.js';
import { isLoadedByPlay } from '../precedence/overrides.js';
import { unlessRefuted } from '../seriousness.js';
import { listVariables, type Variable } from './inventory-variables.js';
import { findLosses, type Loss } from './play-losses.js';
import { listPossibleVars } from '../../analysis/traces/written-scopes.js';
import { hintIf } from './shape-findings.js';

export function findOverriddenByPlay(
  files: LintedFiles,
  hosts: LintedHosts,
  project: Project,
): readonly Foldable[] {
  const { use, sources } = files;
  // The maps of plays and roles that rank above the inventory. Only the names in them can be lost.
  const higherMaps = new Set(listPossibleVars(project).above.map(({ vars }) => vars));
  const names = new Set([...higherMaps].flatMap(({ entries }) => entries).map(({ key }) => key));
  // Values for all hosts are left out, since a play may well mean to replace them. A `layer` is the map of variables
  // that has the value, and the kind `inventory` is the top-level `vars` of a typed inventory.
  const variables = listVariables(files, hosts).filter(
    ({ name, layer, entry }) =>
      names.has(name) &&
      layer.kind !== 'inventory' &&
      layer.name !== 'all' &&
      isShown(files, entry),
  );
  if (variables.length === 0) return [];
  const losses = findLosses(project, hosts, variables);
  const findRefutingSource = refutingSourceFinder(files, hosts, project);
  const isReadFromHostvars = oncePerKey((name) =>
    findUses(use.project, name, sources).uses.some(
      ({ how, span }) => how === 'hostvars' || textAt(lineAround(span)).includes('hostvars'),
    ),
  );
  return variables.flatMap((variable) => {
    const loss = losses.get(variable);
    // If a play loads the file itself, as with `vars_files`, the value has a higher precedence there.
    if (loss === undefined || isLoadedByPlay(variable, use)) return [];
    const isUsed =
      loss.isUsedByAPlay || isLinked(use, variable) || isReadFromHostvars(variable.name);
    // The finding also becomes a hint if a source of the inventory that was not read could prove it wrong.
    return unlessRefuted(report(variable, loss, isUsed), findRefutingSource(variable, loss));
  });
}

/**
 * Returns a function that names a source of the inventory which was not read and could refute a finding. It could if it
 * may change which hosts get the value, or which hosts a play has that reads the variable.
 */
function refutingSourceFinder(
  files: LintedFiles,
  linted: LintedHosts,
  project: Project,
): (variable: Variable, loss: Loss) => string | undefined {
  if (linted.inventory.unreadSources.length === 0) return () => undefined;
  // Its `ofMembers` names an unread source that may provide a host, or add hosts to a group.
  const unreadSources = openDoubts(files, linted);
  // An unread source that may add hosts to a group in the `hosts` of a play. For a wildcard, any source may.
  const findSourceForPlay = oncePerObject(({ node }: Play) =>
    stringsAt(node, 'hosts')
      .flatMap((pattern) => pattern.split(/[\s,:&!]+/))
      .filter((name) => name !== '' && name !== 'all')
      .map((name) =>
        /^[\w.-]+$/.test(name) ? unreadSources.ofMembers('group_vars', name) : linted.unread,
      )
      .find(Boolean),
  );
  // The source of the first play that has such a source and reads the variable.
  const findSourceForReader = oncePerKey((name) => {
    const reader = project.plays.find(
      (play) =>
        findSourceForPlay(play) !== undefined &&
        contentsOf(project, play).scopes.some((scope) => findFirstRead(project, scope, name)),
    );
    return reader && findSourceForPlay(reader);
  });
  // A layer without a `name` has the variables of one host, and any other those of a group.
  return ({ name, layer }, { hosts: [host = ''] }) =>
    unreadSources.ofMembers(
      layer.name === undefined ? 'host_vars' : 'group_vars',
      layer.name ?? host,
    ) ?? findSourceForReader(name);
}

/** Whether the file of a variable is a link, or is also loaded in another way. Other hosts may then get the value. */
function isLinked(use: VarsUse, { layer, entry }: Variable): boolean {
  return (
    isFileLayer(layer) && (isLink(layer, use) || use.findReader(entry.source.path) !== undefined)
  );
}

function report(
  variable: Variable,
  { play, hosts, winner, rule, read }: Loss,
  isUsed: boolean,
): Foldable {
  const { name, layer, entry } = variable;
  const describe = (names: readonly string[], on: readonly string[]): string =>
    `${someNames(names)} in ${describeLayer(layer)} ${agreeing(names, 'is', 'are')} lost on ${someNames(on)}: ${describePlay(play)} reads ${agreeing(names, 'another value', 'other values')}`;
  const finding = diagnostic('lint/overridden-by-play', entry, describe([name], [...hosts]), {
    related: [
      { span: spanOf(winner), message: `${rule} over the inventory` },
      { span: spanOf(read), message: 'it is read here' },
    ],
    help: "move the winning value to where the inventory overrides it, such as a role's `defaults/`",
  });
  const key = [
    entry.source.path,
    winner.source.path,
    describeLayer(layer),
    describePlay(play),
  ].join('\n');
  return {
    diagnostic: hintIf(isUsed, finding),
    fold: { key, name, hosts: [...hosts], describe },
  };
}

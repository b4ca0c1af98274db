/**
 * Finds a keyword that has no effect, because a connection variable of the inventory beats it:
 *
 *     ansible_become_user: root    # in group_vars
 *     become_user: postgres        # in a task, which still runs as root
 *
 * Only the first such keyword is reported for each variable.
 */
import {
  contradicts,
  keywordOfVariable,
  listKeywords,
} from '../../analysis/playbooks/connection-keywords.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { FolderView, HostLayers } from '../play-views.js';
import { listTemplated } from '../templates/templated-values.js';
import { findTypedConnection, isLocalKeyword } from './local-tasks.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { playsOf, listWrittenPlays } from './ask-project.js';

export function findLostKeywords(
  { project }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  return [...keywordOfVariable.keys()].flatMap((variable) =>
    findFirstLost(project, hosts, variable),
  );
}

function findFirstLost(project: Project, hosts: LintedHosts, variable: string): Foldable | [] {
  // A view has the hosts as the plays in one folder see them. They are grouped by the value of the variable.
  const groupByValue = oncePerObject((view: FolderView) => {
    const settings = view.listHosts().flatMap((host) => {
      const entry = listTemplated(hosts).findWinner(host, variable);
      return entry ? { host, entry } : [];
    });
    return [...groupedBy(settings, ({ entry }) => keyOfValue(entry.value)).values()];
  });
  for (const play of listWrittenPlays(project)) {
    const byValue = groupByValue(hosts.views.of(play));
    const keywords = byValue.length === 0 ? [] : listKeywords(project, play, variable);
    for (const alike of byValue) {
      const keyword = keywords.find(
        (candidate) =>
          contradicts(candidate, alike[0].entry.value) &&
          alike.some(({ host }) => !hasWarning(candidate, host)),
      );
      if (keyword === undefined) continue;
      const affected = alike.filter(
        ({ host }) =>
          !hasWarning(keyword, host) &&
          playsOf(project, hosts).appliesTo(play, host.name) === 'yes',
      );
      if (affected[0] === undefined) continue;
      const message = `\`${keyword.key}\` has no effect on ${someNames(affected.map(({ host }) => host.name))}, where \`${variable}\` has another value`;
      return {
        diagnostic: diagnostic('lint/lost-keyword', keyword, message, {
          help: `a variable beats a keyword, so set \`${variable}\` in \`vars\` here`,
          related: [{ span: spanOf(affected[0].entry), message: 'this value wins' }],
        }),
      };
    }
  }
  return [];
}

/** Whether `local-tasks.ts` warns of the keyword: it is `connection: local`, and the host's transport has a `type`. */
function hasWarning(keyword: Entry, host: HostLayers): boolean {
  return isLocalKeyword(keyword) && findTypedConnection(host) !== undefined;
}

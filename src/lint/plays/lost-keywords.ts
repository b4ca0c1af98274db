/** Finds a keyword such as `become_user` that a connection variable of the inventory beats. One hint stands for each variable. */
import { openPlays } from '../../analysis/traces/open-plays.js';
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
import type { FolderView } from '../play-views.js';
import { listTemplated } from '../templates/templated-values.js';
import { findTypedConnection, isLocalKeyword } from './local-tasks.js';

export function findLostKeywords(
  { use: { project } }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  return [...keywordOfVariable.keys()].flatMap((variable) => {
    const groupByValue = oncePerObject((view: FolderView) => {
      const holders = view.listHosts().flatMap((host) => {
        const entry = listTemplated(hosts).findWinner(host, variable);
        return entry ? { name: host.name, entry, host } : [];
      });
      return [...groupedBy(holders, ({ entry }) => keyOfValue(entry.value)).values()];
    });
    for (const play of project.plays) {
      const alike = play.service ? [] : groupByValue(hosts.views.of(play));
      const keywords = alike.length === 0 ? [] : listKeywords(project, play, variable);
      for (const holders of alike) {
        // `local-tasks.ts` warns of a `type` that beats `connection: local`.
        const isHint = (own: Entry, { host }: (typeof holders)[0]): boolean =>
          !isLocalKeyword(own) || findTypedConnection(host) === undefined;
        const keyword = keywords.find(
          (own) =>
            contradicts(own, holders[0].entry.value) &&
            holders.some((holder) => isHint(own, holder)),
        );
        const plays = openPlays(project, hosts.inventory, hosts.resolved);
        const reached = keyword
          ? holders.filter(
              (holder) => isHint(keyword, holder) && plays.appliesTo(play, holder.name) === 'yes',
            )
          : [];
        if (keyword === undefined || reached[0] === undefined) continue;
        const message = `\`${keyword.key}\` has no effect on ${someNames(reached.map(({ name }) => name))}, where \`${variable}\` has another value`;
        return {
          diagnostic: diagnostic('lint/lost-keyword', spanOf(keyword), message, {
            help: `a variable beats a keyword, so set \`${variable}\` in \`vars\` here`,
            related: [{ span: spanOf(reached[0].entry), message: 'this value wins' }],
          }),
        };
      }
    }
    return [];
  });
}

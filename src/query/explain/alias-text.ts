/**
 * Says, in text and JSON, that the connection takes an alias in place of the variable that is explained:
 *
 *   ansible_user = "deploy"; ssh uses ansible_ssh_user = "root" instead
 *     wins       "deploy"  hosts:2:19  the host's vars
 *     beaten by  "root"  hosts:5:18  group all
 *                ssh prefers ansible_ssh_user, even to -e ansible_user=…
 */
import type { PreferredAlias } from '../../analysis/answers/preferred-aliases.js';
import { describePlay } from '../../analysis/playbooks/model.js';
import { shorten } from '../../base/text/shorten.js';
import type { PlaysJson } from './explain-json.js';
import { dataOf, nodeText, originText, rowText, nodeJson } from './explain-text.js';
import type { PlaysReport } from './plays-report.js';
import { playData } from './result-text.js';
import { fitRow } from './short-rows.js';

const maxValueLength = 40;

/** The end of the first line of an answer. It is empty if no alias is taken. */
export function aliasHeadline(report: PlaysReport | undefined): string {
  const alias = report?.aliases[0];
  if (alias === undefined) return '';
  const value = shorten(nodeText(alias.value, true), maxValueLength);
  return `; ${alias.plugin} uses ${alias.variable} = ${value} instead${describeWhere(alias, ' ')}`;
}

/** A row for each alias. Each reason is given once. */
export function aliasLines(report: PlaysReport | undefined): readonly string[] {
  const { aliases = [], keys: [name = ''] = [] } = report ?? {};
  const reasons = aliases.map(
    ({ plugin, variable }) => `${plugin} prefers ${variable}, even to -e ${name}=…`,
  );
  return aliases.flatMap((alias, index) => {
    const origin = originText([alias.winner]) + describeWhere(alias, ', ');
    const row = fitRow('beaten by', nodeText(alias.value, true), origin);
    const reason = reasons[index] ?? '';
    return reason === reasons[index - 1] ? row : [row, rowText('', reason)];
  });
}

function describeWhere({ play }: PreferredAlias, separator: string): string {
  return play === undefined ? '' : `${separator}in ${describePlay(play)}`;
}

export function aliasData({ aliases }: PlaysReport): Pick<PlaysJson, 'preferred_aliases'> {
  const entries = aliases.map(({ variable, plugin, value, winner, play }) => ({
    variable,
    connection: plugin,
    value: nodeJson(value),
    ...dataOf(winner),
    play: play ? playData({ play }) : null,
  }));
  return entries.length === 0 ? {} : { preferred_aliases: entries };
}

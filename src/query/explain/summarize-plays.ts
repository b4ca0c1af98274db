/** For `explain HOST`: names the variables that plays replace, and counts those that their folders add. */
import type { Addition } from './explain-json.js';
import type { PlayEffects } from '../../analysis/answers/play-effects.js';
import { counted } from '../../base/text/counted.js';
import { escapeControls } from '../../base/text/terminal.js';
import { someNames } from '../../base/text/some-names.js';

export function summarizePlays({ replaced, added }: PlayEffects): Addition {
  const facts = [
    ...(replaced.length === 0 ? [] : [`see another value of ${someNames(replaced)}`]),
    ...(added.length === 0
      ? []
      : [`get ${counted(added.length, 'more variable')} from group_vars and host_vars`]),
  ];
  if (facts.length === 0) return { text: '', data: {} };
  return {
    text: `${escapeControls(`but plays ${facts.join(', and ')}`)}\n  explain one variable, or add --playbook FILE, to see their values\n`,
    data: { replaced_by_plays: replaced, added_by_playbook_folders: added },
  };
}

/**
 * Lists the entries for settings: the values that a change gives to tasks which start to run, or to a part that was not
 * read. Each setting has one entry, however many tasks and files read it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Setting } from '../model/review.js';
import type { Effect } from './effects.js';
import { aside, row, showLine, type Entry, type Sign } from './page.js';
import { joinScopes, unite, type Pool } from './pool.js';

export function listSettingEffects({ tasks, files }: Pool): readonly Effect[] {
  const given = [...tasks, ...files].flatMap((entry) =>
    (entry.settings ?? []).map((setting) => ({ ...entry, setting })),
  );
  const bySetting = groupedBy(given, ({ setting, hosts }) =>
    JSON.stringify([setting, hosts.length === 0]),
  );
  return Array.from(bySetting.values(), (group) => {
    const [{ setting }] = group;
    const sign = setting.isAdded ? '+' : '~';
    return {
      ...joinScopes(group),
      rows: describeSetting(sign, setting),
      sign,
      noun: 'variable',
      names: [setting.kind === 'role' ? setting.role : setting.name],
      playbooks: unite(group, (entry) => ('playbooks' in entry ? entry.playbooks : [])),
      isEdited: true,
    };
  });
}

function describeSetting(sign: Sign, setting: Setting): Entry {
  const { isAdded, lines } = setting;
  if (setting.kind === 'role')
    return [
      row(sign, [`role ${setting.role}`, `${isAdded ? 'with' : 'gets'} these settings`]),
      ...lines.map(showLine),
    ];
  // Each line starts with the name of the variable, and its sign tells an added item from a removed one.
  const [first, second] = lines;
  const fitsTitle = first !== undefined && second === undefined && (isAdded || first.sign === ' ');
  if (fitsTitle) return [row(sign, [`variable ${first.text}`, aside(setting.at)])];
  return [row(sign, [`variable ${setting.name}`, aside(setting.at)]), ...lines.map(showLine)];
}

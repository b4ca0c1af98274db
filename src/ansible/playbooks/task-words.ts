/** Spares the search of most plays to a command that asks about many variables. It changes no answer. */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { stringsIn } from './fields.js';
import type { Play, Project, TaskScope } from './model.js';
import { maxLength } from './project-files.js';
import { listDistinctScopes, listTaskFiles } from './scope-files.js';
import { wordSearcher } from './word-search.js';

/** For fewer names, it is quicker to read only the plays that are asked about. */
const minNames = 10;

/** False only if no task of the play, and none of its roles, has the name as a word. */
export function mayName(project: Project, play: Play, name: string): boolean {
  return playsNaming(project)(name)?.has(play) ?? true;
}

const playsNaming = oncePerObject((project: Project) => {
  const index = once(() => {
    const byText = new Map<string, Play[]>();
    for (const play of project.plays)
      for (const text of new Set(listTexts(project, play))) memo(byText, text, () => []).push(play);
    const texts = [...byText.keys()];
    const encrypted = texts.filter(isVaultText).flatMap((text) => byText.get(text) ?? []);
    return { search: wordSearcher(texts).search, plays: [...byText.values()], encrypted };
  });
  const answers = new Map<string, ReadonlySet<Play> | undefined>();
  const find = (name: string): ReadonlySet<Play> | undefined => {
    if (answers.size < minNames || !/^\w+$/.test(name)) return undefined;
    const { search, plays, encrypted } = index();
    return new Set([...encrypted, ...search(name).flatMap((at) => plays[at] ?? [])]);
  };
  return (name: string) => memo(answers, name, find);
});

function listTexts(project: Project, play: Play): readonly string[] {
  const texts = listDistinctScopes(project, [play]).flatMap((scope) =>
    listTaskTexts(project, scope),
  );
  // A playbook with many plays would otherwise name everything in each of them.
  return [stringsIn([play.node], true).join('\n'), ...texts];
}

/** As they are on the disk, so an encrypted file stays encrypted. */
export function listTaskTexts(project: Project, scope: TaskScope): readonly string[] {
  return listTaskFiles(project, scope).flatMap((path) => {
    const source = project.files.all.read(path, maxLength);
    return source.ok ? source.value.text : [];
  });
}

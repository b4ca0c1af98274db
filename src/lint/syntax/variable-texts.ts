/**
 * Collects the Jinja in the values of variables, for the rules that check syntax. Each text can say whether it is
 * *reached*, which means that a play evaluates it. Ansible evaluates a variable only when something reads it:
 *
 *     url: "http://{{ domain }}"    # reached if `url` is loaded, and a task or a reached variable reads it
 */
import { isCertain, findWrittenUses } from '../../analysis/search/uses.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import type { SearchStart } from '../../analysis/playbooks/locate-files.js';
import { type Project, listPlayFolders } from '../../analysis/playbooks/model.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listTemplated } from '../templates/templated-values.js';
import { listValueTexts, type Usage, type JinjaText } from './jinja-texts.js';
import { listVarsOfPlays } from '../plays/ask-project.js';

export interface LoadedVariable {
  /** Its name in Ansible. */
  readonly name: string;
  readonly entry: Entry;
  /** Here, `isReached` says only whether the variable is loaded, not whether it is read. */
  readonly usage: Usage;
}

/** The variables of the inventory, of plays and roles, and of the files that they load. */
export function listLoadedVariables(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly LoadedVariable[] {
  const { project } = files;
  const loadedPaths = new Set(listNamedFiles(project).flatMap(({ paths }) => paths));
  // Without known `hosts`, all variables files of the inventory count as loaded.
  const maps = new Set([
    ...[...listVarsOfPlays(project), ...(hosts ? [] : files.listLayers())].map(({ vars }) => vars),
    ...[...loadedPaths].flatMap((path) => mapsOf(project.files.parseIf(path).root)),
  ]);
  const placesOf = oncePerObject(({ path }: Source) => listReadingPlaces(project, path));
  const toVariable = (name: string, entry: Entry, isReached: () => boolean): LoadedVariable => ({
    name,
    entry,
    usage: { listPlaces: () => placesOf(entry.source), isReached },
  });
  return [
    ...[...maps].flatMap(({ entries }) =>
      entries.map((entry) => toVariable(entry.key, entry, () => true)),
    ),
    // With known `hosts`, a value of the inventory counts as loaded if it wins on some host.
    ...(hosts ? listTemplated(hosts).values : []).map(({ name, entry, listHosts }) =>
      toVariable(name, entry, () => listHosts().length > 0),
    ),
  ];
}

/** Where a lookup in a variables file searches for files: beside the playbooks, and in the role that has the file. */
function listReadingPlaces(project: Project, file: string): readonly SearchStart[] {
  const role = listRoles(project).installed.find(({ path }) => isWithin(path, file));
  return listPlayFolders(project).map((folder) => ({ project, folder, role, file }));
}

/**
 * Lists the texts in the values of `variables`. `isEvaluated` says whether a play gets to a place in the project, which
 * may lie in another variable.
 */
export function listVariableTexts(
  { project, sources }: LintedFiles,
  variables: readonly LoadedVariable[],
  isEvaluated: (span: Span) => boolean,
): readonly JinjaText[] {
  const answers = new Map<string, boolean>();
  const isRead = (name: string): boolean =>
    memo(answers, name, () => {
      // Variables may read each other in a circle. This provisional answer ends the recursion through `isEvaluated`.
      answers.set(name, false);
      // Ansible itself reads its settings.
      if (name.startsWith('ansible_')) return true;
      // A use is certain if it spells out the name, which a computed name does not.
      return findWrittenUses(project, name, sources).some(
        (read) => isCertain(read) && isEvaluated(read.span),
      );
    });
  return variables.flatMap(({ name, entry, usage }) =>
    listValueTexts(entry, { ...usage, isReached: () => usage.isReached() && isRead(name) }),
  );
}

/** Where a name in a file of a project leads, and where a variable is read. */
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { findWrittenUses } from '../../analysis/search/uses.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import type { ProjectView } from './open-environment.js';
import { findFileAt, findGroupAt } from './targets.js';
import { listSources, locateVariable, type Cursor, type VariableAt } from './variable-at.js';
import type { Answer } from '../../analysis/answer-model/model.js';
import { askAtVariable } from './ask-at-cursor.js';
import { isInDefinition } from '../../analysis/answers/in-file.js';
import { pushAll } from '../../base/data/arrays.js';

/** For a variable, the places that win on most hosts come first, then those that lose, then the others. */
export async function findDefinitionsAt(
  views: readonly ProjectView[],
  cursor: Cursor,
): Promise<readonly Span[]> {
  const groups = views.flatMap((view) => findGroupAt(view, cursor));
  if (groups.length > 0) return groups;
  const { variable } = locateVariable(views, cursor) ?? {};
  if (variable === undefined) return views.flatMap((view) => findFileAt(view, cursor));
  const answers: Answer[] = [];
  for (const opened of views.flatMap((view) => view.opened ?? []))
    pushAll(answers, (await askAtVariable(opened, variable)).answers);
  const alike = [...groupedBy(answers, ({ winners }) => winners).values()];
  const countHosts = (own: readonly Answer[]): number => own.flatMap(({ hosts }) => hosts).length;
  const sorted = alike.sort((left, right) => countHosts(right) - countHosts(left)).flat();
  const ranked = (['winners', 'possible', 'losers'] as const).flatMap((part) =>
    [...new Set(sorted.map((answer) => answer[part]))].flat().map(({ span }) => span),
  );
  const definitions = listDefinitions(views, variable.keys[0]);
  // Ansible may load a file through a link.
  const fileOf = ({ source }: Span): string =>
    views[0]?.project.files.system.realPath(source.path) ?? source.path;
  const byFile = groupedBy(definitions, ({ span }) => fileOf(span));
  const toName = (span: Span): Span => {
    const own = byFile
      .get(fileOf(span))
      ?.find((definition) =>
        isInDefinition({ definition, start: (definition.key ?? definition.span).start }, span),
      );
    return own ? nameOf(own, variable) : spanOf(span);
  };
  return [...ranked.map(toName), ...definitions.map((definition) => nameOf(definition, variable))];
}

/** The innermost of the keys that a definition has. */
function nameOf({ key, span, value }: Definition, { keys }: Pick<VariableAt, 'keys'>): Span {
  let [entry, node]: [Entry | undefined, Node | undefined] = [undefined, value];
  for (const name of keys.slice(1)) {
    const inner: Entry | undefined = node?.kind === 'map' ? findEntry(node, name) : undefined;
    [entry, node] = [inner ?? entry, inner?.value];
  }
  return spanOf(entry ?? key ?? span);
}

/** Environments of one project share its files. */
function listSearches(
  views: readonly ProjectView[],
): readonly (readonly [ProjectView['project'], readonly Source[]])[] {
  return [...groupedBy(views, ({ project }) => project.root).values()].map((own) => [
    own[0].project,
    own.flatMap(listSources),
  ]);
}

/** Without a name, those of all variables. */
export function listDefinitions(
  views: readonly ProjectView[],
  name?: string,
): readonly Definition[] {
  return listSearches(views).flatMap(
    ([project, sources]) => findDefinitions(project, name, sources).definitions,
  );
}

/** The places that read a variable, and with `withDefinitions` those that set it. */
export function listReferences(
  views: readonly ProjectView[],
  name: string,
  withDefinitions: boolean,
): readonly Span[] {
  return [
    ...(withDefinitions ? listDefinitions(views, name) : []).map((own) =>
      nameOf(own, { keys: [name] }),
    ),
    ...listSearches(views)
      .flatMap(([project, sources]) => findWrittenUses(project, name, sources))
      .flatMap(({ how, span }) => (how === 'word' ? [] : span)),
  ];
}

export function findReferencesAt(
  views: readonly ProjectView[],
  cursor: Cursor,
  withDefinitions: boolean,
): readonly Span[] {
  const { variable } = locateVariable(views, cursor) ?? {};
  return variable ? listReferences(views, variable.keys[0], withDefinitions) : [];
}

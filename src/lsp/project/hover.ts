/** The hover for a variable in any file of a project, with a part for each environment that reaches the file. */
import { findDefinitions } from '../../ansible/analysis/definitions.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { code, describeDefinitions, describeWinsAndLosses, describeValues } from './hover-text.js';
import { lacksAnsible, type OpenEnvironment, type ProjectView } from './open-environment.js';
import { seeVariable } from './sightings.js';
import { listSources, locateVariable, type Cursor, type VariableAt } from './variable-at.js';

export interface ProjectHover {
  readonly span: Span;
  readonly text: string;
}

/** The others are only named. */
const maxEnvironments = 3;

export async function hoverInProject(
  views: readonly ProjectView[],
  cursor: Cursor,
): Promise<ProjectHover | undefined> {
  const { view, variable } = locateVariable(views, cursor) ?? {};
  if (view === undefined || variable === undefined) return undefined;
  const parts: { readonly name: string; readonly text: string }[] = [];
  const notes = new Set<string>();
  for (const opened of views.flatMap((own) => own.opened ?? [])) {
    const text = await describeIn(opened, variable);
    if (text !== '') parts.push({ name: opened.environment.name, text });
    for (const note of listNotes(opened)) notes.add(note);
  }
  const alike = [...groupedBy(parts, ({ text }) => text)];
  const titleOf = (own: readonly { readonly name: string }[]): string =>
    own.map(({ name }) => code(name)).join(', ');
  const blocks = alike
    .slice(0, maxEnvironments)
    .map(([text, own]) => (views.length > 1 ? `*In ${titleOf(own)}*\n\n${text}` : text));
  const others = alike.slice(maxEnvironments).flatMap(([, own]) => own);
  if (others.length > 0)
    blocks.push(
      `Also in ${titleOf(others.slice(0, 6))}${others.length > 6 ? ' and more' : ''}. The setting \`environment\` chooses one.`,
    );
  const body =
    blocks.length > 0 ? blocks.join('\n\n---\n\n') : describeWithoutHosts(view, variable);
  const head = `**variable** ${code(pathText(variable.keys))}`;
  return { span: variable.span, text: [head, body, ...[...notes].slice(0, 3)].join('\n\n') };
}

async function describeIn(opened: OpenEnvironment, variable: VariableAt): Promise<string> {
  const { keys, definition } = variable;
  const { sightings, isCutShort } = await seeVariable(opened, variable);
  if (sightings.length === 0) return '';
  const { system } = opened.inventory.files;
  const isHere = ({ source, start }: Span): boolean =>
    definition !== undefined &&
    system.realPath(source.path) === system.realPath(definition.span.source.path) &&
    Math.min(variable.start, definition.span.start) <= start &&
    start <= definition.span.end;
  const text = definition
    ? describeWinsAndLosses(sightings, keys, isHere)
    : describeValues(sightings, keys);
  return isCutShort && text !== '' ? `${text}\n\nMore tasks read it than were looked at.` : text;
}

function listNotes(opened: OpenEnvironment): readonly string[] {
  const { inventory, diagnostics } = opened;
  if (inventory.format !== 'typed' && lacksAnsible(opened))
    return ['The hosts are not known without Ansible.'];
  const saved = inventory.files.saved();
  const isEdited = ({ path }: Source): boolean => {
    const [before, now] = [saved.read(path), inventory.files.read(path)];
    return before.ok && now.ok && before.value.text !== now.value.text;
  };
  const sources =
    inventory.format === 'typed' ? (inventory.merged?.sourceFiles ?? []) : inventory.sourceFiles;
  const error = inventory.isSound
    ? undefined
    : diagnostics.find(({ severity }) => severity === 'error');
  return [
    ...sources
      .filter(isEdited)
      .map(
        ({ name }) =>
          `Ansible reads ${code(name)} only when it is saved, so its changes are not shown yet.`,
      ),
    ...inventory.unreadSources.map(
      ({ span }) => `${code(span.source.name)} was not read, and may add hosts and values.`,
    ),
    ...(error ? [`The inventory has an error at ${code(formatLocation(error.span))}.`] : []),
  ];
}

function describeWithoutHosts(view: ProjectView, { keys: [name], definition }: VariableAt): string {
  const { definitions } = findDefinitions(view.project, name, listSources(view));
  const reason = definition
    ? 'No host is known to get this value.'
    : 'No host is known to reach this place.';
  return definitions.length === 0
    ? `${reason} Nothing in the project sets the variable.`
    : `${reason}\n\n${describeDefinitions(definitions, name)}`;
}

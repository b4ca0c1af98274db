/** The hover for a variable in any file of a project, with a part for each environment that reaches the file. */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { listOrdinaryFiles } from '../../ansible/layers/open-inventory.js';
import { summarizeUnread } from '../../analysis/playbooks/gap-messages.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { code, limited, prose, withBullets } from './hover-parts.js';
import {
  describeValues,
  describeWinsAndLosses,
  listPlaces,
  listUnread,
  type Wording,
  toRows,
} from './hover-text.js';
import { lacksAnsible, type OpenEnvironment, type ProjectView } from './open-environment.js';
import { listSources, locateVariable, type Cursor, type VariableAt } from './variable-at.js';
import type { Answer } from '../../analysis/answer-model/model.js';
import { type Completeness, isInDefinition } from '../../analysis/answers/in-file.js';
import { askAtVariable } from './ask-at-cursor.js';

interface ProjectHover {
  readonly span: Span;
  readonly text: string;
}

interface Part {
  readonly answers: readonly Answer[];
  readonly reach: Completeness;
  readonly opened: OpenEnvironment;
}

/** The others are only named. */
const maxEnvironments = 3;

export async function hoverInProject(
  views: readonly ProjectView[],
  cursor: Cursor,
): Promise<ProjectHover | undefined> {
  const { view, variable } = locateVariable(views, cursor) ?? {};
  if (view === undefined || variable === undefined) return undefined;
  if (variable.definition?.kind === 'loop_var') return undefined;
  const all = views.flatMap(({ opened }) => opened ?? []);
  // A script that a search has come across is seldom meant, if there are other inventories.
  const meant = all.filter(({ environment }) => environment.isOnlyDynamic !== true);
  const environments = meant.length > 0 ? meant : all;
  const seen: Part[] = [];
  for (const opened of environments)
    seen.push({ opened, ...(await askAtVariable(opened, variable)) });
  const isRun = seen.some(({ reach, answers }) => reach !== 'none' && answers.length > 0);
  const parts = seen.map((part) =>
    isRun && part.reach === 'none' ? { ...part, answers: [] } : part,
  );
  const blocks = describeParts(parts, variable, views.some(mayBeMistaken));
  const answers = parts.flatMap((part) => part.answers);
  const unread = prose(summarizeUnread(listUnread(answers)));
  const isUnset = ({ whole, possible, result }: Answer): boolean =>
    whole === undefined && possible.length === 0 && result?.obstacles[0]?.kind === 'undefined';
  const hasNoValue = blocks.length === 0 || answers.every(isUnset);
  const text = [
    `**variable** ${code(pathText(variable.keys))}`,
    ...(isRun || blocks.length === 0
      ? []
      : ['No play is known to run this file, so these values are from the inventory alone.']),
    blocks.join('\n\n---\n\n') ||
      `No host is known to ${variable.definition ? 'get this value' : 'reach this place'}.`,
    ...(hasNoValue ? [describeElsewhere(view, variable)] : []),
    ...(isRun || hasNoValue ? [] : describeInPlays(view, variable)),
    ...(unread === '' ? [] : [`It may be set in ${unread}.`]),
    ...(parts.some(({ reach }) => reach === 'cut short')
      ? ['More tasks read it than were looked at.']
      : []),
    ...[...new Set(environments.flatMap(listNotes))].slice(0, 3),
  ];
  return { span: variable.span, text: text.join('\n\n') };
}

/**
 * Whether the user may have another inventory in mind. Beside `inventory/sample` or `staging`, there
 * may be one that Git ignores. A name such as `hosts.ini` would tell nothing.
 */
function mayBeMistaken({ opened, hasOthers = false }: ProjectView): boolean {
  return (
    hasOthers || !/^(?:hosts|inventory)(?:\.(?:ini|ya?ml))?$/.test(opened?.environment.name ?? '')
  );
}

/** Environments with the same text share it. */
function describeParts(
  parts: readonly Part[],
  variable: VariableAt,
  isTitled: boolean,
): readonly string[] {
  const reached = parts.filter(({ answers }) => answers.length > 0);
  const wording = { keys: variable.keys, room: [5, 3][reached.length - 1] ?? 2 };
  const alike = [...groupedBy(reached, (part) => describePart(part, variable, wording))].filter(
    ([text]) => text !== '',
  );
  const titleOf = (own: readonly Part[]): string =>
    limited(
      own.map(({ opened }) => code(opened.environment.name)),
      6,
    ).join(', ');
  const others = alike.slice(maxEnvironments).flatMap(([, own]) => own);
  return [
    ...alike
      .slice(0, maxEnvironments)
      .map(([text, own]) => (isTitled ? `*In ${titleOf(own)}*\n\n${text}` : text)),
    ...(others.length === 0
      ? []
      : [`Also in ${titleOf(others)}. The setting \`environment\` chooses one.`]),
  ];
}

function describePart({ opened, answers }: Part, variable: VariableAt, wording: Wording): string {
  const rows = toRows(answers, opened.inventory.listHosts());
  if (variable.definition === undefined) return describeValues(rows, wording);
  const { system } = opened.inventory.files;
  const target = system.realPath(variable.span.source.path);
  const isHere = (span: Span): boolean =>
    system.realPath(span.source.path) === target && isInDefinition(variable, span);
  return describeWinsAndLosses(rows, wording, isHere);
}

function listNotes(opened: OpenEnvironment): readonly string[] {
  const { inventory, diagnostics } = opened;
  if (lacksAnsible(opened)) return ['The hosts are not known without Ansible.'];
  const saved = inventory.files.saved();
  const isEdited = ({ path }: Source): boolean => {
    const [before, now] = [saved.read(path), inventory.files.read(path)];
    return before.ok && now.ok && before.value.text !== now.value.text;
  };
  const error = inventory.isSound
    ? undefined
    : diagnostics.find(({ severity }) => severity === 'error');
  return [
    ...listOrdinaryFiles(inventory)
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

function describeElsewhere(view: ProjectView, { keys: [name] }: VariableAt): string {
  const { definitions } = findDefinitions(view.project, name, listSources(view));
  return definitions.length === 0
    ? 'No file of the project that could be read sets it.'
    : withBullets('The project sets it in these places:', listPlaces(definitions));
}

function describeInPlays(
  { project }: ProjectView,
  { keys: [name] }: VariableAt,
): readonly string[] {
  const others = findDefinitions(project, name).definitions.filter(
    ({ kind }) => !/^(?:group_vars|host_vars|inventory|file)$/.test(kind),
  );
  return others.length === 0
    ? []
    : [withBullets('Roles and plays set it in these places:', listPlaces(others))];
}

/** Completes variables, their keys, and groups in the files of a project. No item shows a value. */
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { listOwnNames } from '../../ansible/layers/own-names.js';
import { listRoles, readDefaults } from '../../analysis/playbooks/all-files.js';
import { definitionsIn } from '../../analysis/playbooks/file-definitions.js';
import type { Project, Role } from '../../analysis/playbooks/model.js';
import { listPart } from '../../analysis/playbooks/roles.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Candidate } from '../complete/candidate.js';
import { findSlot, type Slot } from './completion-slot.js';
import { listDefinitions } from './definition.js';
import type { OpenEnvironment, ProjectView } from './open-environment.js';
import type { Projects } from './projects.js';
import { parseDocument, readDocument, wordAt } from './variable-at.js';
import type { Snapshot } from './workspace.js';
import { askAt, subjectOf } from './ask-at-cursor.js';
import { descend } from '../../analysis/answers/origins.js';
import { listLayersInFile, listPlaysOfFile } from '../../analysis/answers/visible-names.js';
import { findVarsParent, isTemplateFile } from '../../ansible/files/path-kind.js';

type Offer = Pick<Candidate, 'label' | 'kind' | 'detail' | 'rank'>;

export async function completeInProject(
  projects: Projects,
  path: string,
  offset: number,
): Promise<readonly Candidate[]> {
  if (!projects.has(path)) return [];
  const { files } = (await projects.snapshot()).analysis;
  const read = files.read(path);
  // The text differs if the file is encrypted on disk.
  const typed = read.ok && read.value.text === projects.textOf(path) ? read.value : undefined;
  const slot = typed && findSlot(typed, offset, files);
  if (typed === undefined || slot === undefined) return [];
  const offers = new Map<string, Offer>();
  for (const view of await projects.open(path, (snapshot) =>
    withValidText(snapshot, typed, offset),
  )) {
    const source = readDocument(view, path);
    for (const offer of source ? await listOffers(view, source, slot, offset) : [])
      if (offer.rank < (offers.get(offer.label)?.rank ?? Infinity)) offers.set(offer.label, offer);
  }
  const isQuoted =
    slot.kind === 'variable'
      ? slot.isQuoted
      : slot.kind === 'group' &&
        !/groups\.\w*$/.test(typed.text.slice(Math.max(0, offset - 100), offset));
  const { start, end } = wordAt(typed, offset, isQuoted ? /[\p{L}\w.-]/u : /\w/);
  const colon = slot.kind === 'role variable' && typed.text[end] !== ':' ? ': ' : '';
  return [...offers.values()]
    .filter(({ label }) => (isQuoted ? /^[^"'\\\n]+$/ : /^[A-Za-z_]\w*$/).test(label))
    .map((offer) => ({ ...offer, insert: offer.label + colon, start, end }));
}

/** A file with a half-typed line has no plays, so that line is blanked, or else the saved text counts. */
function withValidText(snapshot: Snapshot, source: Source, offset: number): Snapshot {
  const { files } = snapshot.analysis;
  if (
    isTemplateFile({ files }, source.path) ||
    (!/\.ya?ml$/.test(source.path) && findVarsParent({ files }, source.path) === undefined) ||
    files.parse(source).ok
  )
    return snapshot;
  const { start, end } = wordAt(source, offset, /[^\r\n]/);
  const line = source.text.slice(start, end);
  const blanked = [/^[\s-]*(?:[\w.]+: )?/.exec(line)?.[0] ?? '', '']
    .map((kept) => source.text.slice(0, start) + kept.padEnd(line.length) + source.text.slice(end))
    .find((text) => files.parse({ ...source, text }).ok);
  const saved = files.saved().read(source.path);
  const text = blanked ?? (saved.ok ? saved.value.text : '');
  return { ...snapshot, analysis: snapshot.analysis.change(source.path, text) };
}

async function listOffers(
  view: ProjectView,
  source: Source,
  slot: Slot,
  offset: number,
): Promise<readonly Offer[]> {
  if (slot.kind !== 'variable')
    return slot.kind === 'group' ? listGroups(view.opened) : listRoleVariables(view, source);
  const [name, ...below] = slot.keys;
  if (name === undefined) return listVariables(view, source, slot.locals, offset);
  if (name === null || !below.every((key) => key !== null)) return [];
  const keys = [name, ...below] as const;
  const { opened } = view;
  const { answers = [] } = opened ? await askAt(opened, keys, { source, offset }) : {};
  const values = new Set(answers.flatMap(({ result, written }) => [result?.value, written]));
  const maps = [...values].some((node) => node?.kind === 'map')
    ? [...values]
    : listDefinitions([view], name).map(({ value }) => value && descend(value, below));
  const listKeys = (node: Node | undefined): readonly Offer[] =>
    node === undefined || isRedacted(hidePlainSecrets(node, keys))
      ? []
      : entriesOf(node).map(({ key }) => ({ label: key, kind: 'field', rank: 1 }));
  return maps.flatMap(listKeys);
}

function listGroups(opened: OpenEnvironment | undefined): readonly Offer[] {
  const names = (opened?.inventory.listGroups() ?? []).map(({ name }) => name);
  return ['all', ...names].map((label) => ({ label, kind: 'tag', detail: 'group', rank: 1 }));
}

function offer(label: string, detail: string, rank: number): Offer {
  return { label, kind: 'variable', detail, rank };
}

function listVariables(
  view: ProjectView,
  source: Source,
  locals: readonly string[],
  offset: number,
): readonly Offer[] {
  const { project, opened } = view;
  const role = listRoles(project).installed.find(({ path }) => isWithin(path, source.path));
  const inRole = (role ? listPart(project.files, role, 'defaults', 'vars', 'tasks') : [])
    .filter((path) => /\.ya?ml$/.test(path))
    .map((path) => project.files.parseIf(path).root);
  const root = parseDocument(view, source);
  const isInventory =
    opened?.inventory.sourceFiles.some(({ path }) => path === source.path) === true;
  const own = [isInventory ? undefined : root, ...inRole].flatMap((node) =>
    node && !isRedacted(node) ? definitionsIn(node)() : [],
  );
  return [
    ...locals.map((name) => offer(name, 'set in this template', 0)),
    ...own.map(({ name, span }) => offer(name, `set in ${span.source.name}`, 1)),
    ...(opened ? listInLayers(opened, source, offset) : []),
    ...listOwnNames().map((name) => offer(name, 'set by Ansible', 3)),
  ];
}

function listInLayers(opened: OpenEnvironment, source: Source, offset: number): readonly Offer[] {
  const { ansible } = opened.resolved.inventory;
  return listLayersInFile(subjectOf(opened), { source, offset }).flatMap((layer) =>
    layer.vars.entries.map(({ key }) => offer(variableName(key, ansible), describeLayer(layer), 2)),
  );
}

/** The defaults of the roles that run on the hosts of a variables file come first. */
function listRoleVariables(view: ProjectView, source: Source): readonly Offer[] {
  const { project, opened } = view;
  const applying = opened ? listPlaysOfFile(subjectOf(opened), source) : [];
  const used = new Set(
    applying.flatMap((play) => contentsOf(project, play).scopes.map(({ use }) => use?.role.path)),
  );
  const present = new Set(entriesOf(parseDocument(view, source)).map(({ key }) => key));
  return listRoles(project)
    .installed.flatMap((role) => listDefaults(project, role, used.has(role.path) ? 1 : 2))
    .filter(({ label }) => !present.has(label));
}

function listDefaults(project: Project, role: Role, rank: number): readonly Offer[] {
  return readDefaults(project, role).map(({ key }) =>
    offer(key, `default of the role ${role.name}`, rank),
  );
}

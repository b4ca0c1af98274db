/**
 * Joins the steps from declarations to hosts: reads the records of each source, fills in the `each`
 * entries, drops records whose names are taken, and prepares the amendments. Reads only files.
 * Loads late: only inventories with host sources need it.
 */
import { listGroupNames } from '../check/groups.js';
import { unknownTags } from '../check/hosts.js';
import { pushAll } from '../../base/data/arrays.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { Workspace } from '../load/load.js';
import { combineDefinitions } from '../model/combine-definitions.js';
import { tallyDocuments } from '../model/excess-hosts.js';
import type { HostRecord, HostSource, LoadedSource, HostSources } from '../model/host-source.js';
import type { HostDefinition, Inventory, Name, FileDefinitions } from '../model/inventory.js';
import { counted } from '../../base/text/counted.js';
import { noTypes, type TypeScope } from '../types/parse-text.js';
import { reportInvalidRecord, type RecordError } from './answer.js';
import { checkEntries } from './check-entries.js';
import { compileEntry } from './compile-entry.js';
import { declareSources } from './declare-sources.js';
import { reportDoubts } from './doubts.js';
import { isBehindState, reportNewerState } from './newer-states.js';
import { loadRecords, type LoadedRecords, type RecordContext } from './load-records.js';
import { findTakenNames, type NameOwner, type RecordDefinition } from './unique-names.js';
import { controllerNames } from '../../base/text/ansible-names.js';

/** The definitions of an inventory with the hosts of its sources. */
export interface SourcedDefinitions {
  /** Each `each` entry is followed by the definitions for its records, which are already checked. */
  readonly files: readonly FileDefinitions[];
  readonly amendments: readonly HostDefinition[];
  /** The names of the sources whose hosts are all known. */
  readonly completeSources: ReadonlySet<string>;
  readonly hostSources: HostSources;
}

export { listSourceWarnings } from './source-warnings.js';

interface Expansion {
  readonly workspace: Workspace;
  /** The inventory without the hosts of sources. */
  readonly written: Inventory;
  readonly sources: ReadonlyMap<string, LoadedRecords & { readonly hostSource: HostSource }>;
  readonly selectableTags: Name[];
  /** The records that some entry could not use. */
  readonly lost: Set<HostRecord>;
  /** The sources with an error, whose hosts are therefore incomplete. */
  readonly broken: Set<string>;
  readonly diagnostics: Diagnostic[];
}

export function addSourceHosts(
  workspace: Workspace,
  context: RecordContext,
  types: TypeScope = noTypes,
): Outcome<SourcedDefinitions> {
  const { path, files, complete } = workspace;
  const declared = declareSources(files, types);
  const diagnostics = [
    ...declared.diagnostics.filter(({ code }) => complete || code !== 'types/unknown-type'),
    ...checkEntries(workspace, declared.value),
  ];
  const broken = new Set<string>();
  const tally = tallyDocuments(workspace.documents);
  const sources = new Map<string, LoadedRecords & { hostSource: HostSource }>();
  for (const [name, hostSource] of declared.value) {
    const loaded = hostSource && loadRecords(context, hostSource, tally);
    if (hostSource && loaded) sources.set(name, { ...loaded.value, hostSource });
    if (loaded?.value.records === undefined || hasErrors(loaded.diagnostics)) broken.add(name);
    pushAll(diagnostics, loaded?.diagnostics ?? []);
  }
  const written = combineDefinitions(path, files, workspace.documents).value;
  const expansion: Expansion = {
    workspace,
    written,
    sources,
    selectableTags: [],
    lost: new Set(),
    broken,
    diagnostics,
  };
  const filled = fillEntries(expansion);
  const expand = (definition: HostDefinition): readonly HostDefinition[] =>
    filled.get(definition) ?? [];
  const amendments = files
    .flatMap((file) => file.amendments)
    .flatMap((definition) =>
      definition.entry?.each === undefined ? [definition] : expand(definition),
    );
  const loadedSources = [...sources.values()].map((source) => ({
    ...finishSource(expansion, source),
    ...checkSnapshot(context, source, filled, diagnostics),
  }));
  const value: SourcedDefinitions = {
    files: files.map((file) => ({
      ...file,
      hosts: file.hosts.flatMap((host) =>
        host.entry === undefined ? host : [host, ...expand(host)],
      ),
    })),
    amendments,
    completeSources: new Set([...sources.keys()].filter((name) => !broken.has(name))),
    hostSources: {
      sources: loadedSources,
      selectableTags: expansion.selectableTags,
      renames: joinRenames([...sources.values()]),
      isComplete: broken.size === 0,
    },
  };
  return { value, diagnostics };
}

function joinRenames(sources: readonly LoadedRecords[]): HostSources['renames'] {
  return new Map(sources.flatMap(({ snapshot }) => [...(snapshot?.renames ?? [])]));
}

/** Reports the doubts of a snapshot, and a Terraform state that has moved on. A live source is fetched again instead. */
function checkSnapshot(
  context: RecordContext,
  { hostSource, records, snapshot, ids }: LoadedRecords & { readonly hostSource: HostSource },
  filled: ReadonlyMap<HostDefinition, readonly RecordDefinition[]>,
  diagnostics: Diagnostic[],
): Pick<LoadedSource, 'isBehind'> {
  if (snapshot === undefined || context.acceptsOutdated === true) return {};
  const { doubts = [], state } = snapshot;
  if (ids !== undefined && records !== undefined)
    pushAll(diagnostics, reportDoubts(hostSource, { doubts, ids }, [...filled.values()].flat()));
  if (state === undefined || !isBehindState(context, hostSource, state)) return {};
  if (hostSource.maxAgeMilliseconds === undefined)
    diagnostics.push(reportNewerState(context, hostSource));
  return { isBehind: true };
}

/** Returns the definitions that each entry with `each` gives. */
function fillEntries(
  expansion: Expansion,
): ReadonlyMap<HostDefinition, readonly RecordDefinition[]> {
  const { files } = expansion.workspace;
  const fill = (definitions: readonly HostDefinition[]): [HostDefinition, RecordDefinition[]][] =>
    definitions
      .filter(({ entry }) => entry?.each !== undefined)
      .map((definition) => [definition, fillEntry(expansion, definition)]);
  const hosts = fill(files.flatMap((file) => file.hosts));
  const joins = fill(files.flatMap((file) => file.amendments));
  const clashes = [
    findTakenNames(
      hosts.flatMap(([, definitions]) => definitions),
      listNameOwners(expansion.written),
    ),
    ...joins.map(([, definitions]) => findTakenNames(definitions, new Map())),
  ];
  const dropped = new Set(clashes.flatMap(({ value }) => [...value]));
  pushAll(
    expansion.diagnostics,
    clashes.flatMap(({ diagnostics }) => diagnostics),
  );
  for (const { record } of dropped) if (record !== undefined) lose(expansion, record);
  return new Map(
    [...hosts, ...joins].map(([entry, definitions]) => [
      entry,
      dropped.size === 0
        ? definitions
        : definitions.filter((definition) => !dropped.has(definition)),
    ]),
  );
}

function lose({ lost, broken }: Expansion, record: HostRecord): void {
  lost.add(record);
  if (!record.hostSource.skipsInvalid) broken.add(record.hostSource.name);
}

function fillEntry(expansion: Expansion, definition: HostDefinition): RecordDefinition[] {
  const { workspace, written, diagnostics } = expansion;
  const { entry } = definition;
  const source = expansion.sources.get(entry?.each?.value ?? '');
  if (entry === undefined || source === undefined || source.hostSource.fields.length === 0)
    return [];
  const { hostSource, records = [] } = source;
  const faults: Diagnostic[] = [];
  const context = { hostSource, upstreams: workspace.upstreams?.substitution, diagnostics: faults };
  const { fill, selectableTags } = compileEntry(context, definition, entry);
  pushAll(expansion.selectableTags, selectableTags);
  if (workspace.complete)
    pushAll(
      diagnostics,
      unknownTags(
        `the values that \`${hostSource.name}\` can select`,
        selectableTags,
        written.tags,
      ),
    );
  pushAll(diagnostics, faults);
  if (faults.length > 0 || !entry.node.entries.some(({ key }) => key === 'name')) {
    expansion.broken.add(hostSource.name);
    return [];
  }
  const definitions: RecordDefinition[] = [];
  const errors: RecordError[] = [];
  for (const record of records) {
    const filled = fill(record, errors);
    if (errors.length === 0) definitions.push(filled);
    else {
      lose(expansion, record);
      for (const error of errors.splice(0)) diagnostics.push(reportInvalidRecord(record, error));
    }
  }
  return definitions;
}

function listNameOwners(written: Inventory): ReadonlyMap<string, NameOwner> {
  const owners = new Map<string, NameOwner>();
  for (const name of controllerNames) owners.set(name, { label: 'the machine that runs Ansible' });
  for (const [name, span] of listGroupNames(written)) owners.set(name, { label: 'a group', span });
  for (const { name, definition } of written.hosts)
    if (!owners.has(name))
      owners.set(name, { label: 'a written host', isHost: true, span: definition.name });
  return owners;
}

/** Checks `expect.min`. Skipped records do not count. */
function finishSource(
  { lost, broken, diagnostics }: Expansion,
  {
    hostSource,
    records,
    snapshot,
    nullFields,
  }: LoadedRecords & { readonly hostSource: HostSource },
): LoadedSource {
  const { name, minRecords } = hostSource;
  const count = records?.filter((record) => !lost.has(record)).length;
  if (count !== undefined && count < minRecords && !broken.has(name)) {
    broken.add(name);
    const actual = count === 0 ? 'no usable records' : `only ${counted(count, 'usable record')}`;
    diagnostics.push(
      diagnostic(
        'source/too-few',
        hostSource,
        `the source \`${name}\` has ${actual}, but at least ${minRecords} must exist`,
        {
          help: `check the source${hostSource.where ? ' and its `where`' : ''}; if this is right, set \`expect: {min: ${count}}\``,
        },
      ),
    );
  }
  const { time, environment } = snapshot ?? {};
  return { hostSource, count, time, environment, nullFields };
}

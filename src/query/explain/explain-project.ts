/** For `explain PATH --all`: where a whole project sets a variable, and where it reads it. */
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { findUses, isCertain, type Use } from '../../analysis/search/uses.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import {
  keyOfSpan,
  lineNumberOf,
  realFileOf,
  type Project,
} from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { distinctGaps, type Gap } from '../../analysis/playbooks/project-files.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Source, Span } from '../../base/source/source.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

export interface ProjectExplanation {
  /** The name of the variable in Ansible. */
  readonly name: string;
  /** The definitions that the inventory gives to no host, such as role defaults, by rising precedence. Their values are narrowed to the path. */
  readonly definitions: readonly Definition[];
  /** The definitions that are in the layers of some host. */
  readonly ofHosts: readonly { readonly layer: Layer; readonly span: Span }[];
  /** Whether one of `definitions` certainly sets the path. */
  readonly isSet: boolean;
  readonly uses: readonly Use[];
  readonly gaps: readonly Gap[];
  readonly hasPlays: boolean;
}

const byPrecedence: readonly Definition['kind'][] = [
  'role_defaults',
  'inventory',
  'group_vars',
  'host_vars',
  'add_host',
  'play_vars',
  'import_vars',
  'vars_prompt',
  'vars_files',
  'role_vars',
  'task vars',
  'loop_var',
  'include_vars',
  'set_fact',
  'register',
  'role_entry_vars',
  'role_params',
  'file',
];

/** `documents` are the files of the inventory that `resolved` comes from. */
export function explainProject(
  project: Project,
  documents: readonly Source[],
  resolved: ResolvedInventory,
  [key = '', ...keys]: readonly string[],
): ProjectExplanation {
  const name = variableName(key, resolved.inventory.ansible);
  const [set, read] = [
    findDefinitions(project, name, documents),
    findUses(project, name, documents),
  ];
  // A line of an INI file has other offsets in the layers.
  const placeOf = (span: Span, byLine: boolean): string =>
    `${realFileOf(project, span)}:${byLine ? `line ${lineNumberOf(span)}` : span.start}`;
  const ofHosts = listLayerValues(resolved, [key, name]);
  const places = new Set(
    ofHosts.flatMap(({ span }) => [placeOf(span, true), placeOf(span, false)]),
  );
  const isRead = read.uses.some(isCertain);
  const definitions = set.definitions
    .filter(({ kind, span }) => !places.has(placeOf(span, kind === 'inventory')))
    // Any YAML file may have such a key, and may hold passwords that are meant for `-e`.
    .filter(({ kind }) => kind !== 'file' || isRead)
    .map((own) => (own.kind === 'file' ? { ...own, value: undefined } : own))
    .flatMap((own) => atPath(own, keys) ?? [])
    .sort((a, b) => byPrecedence.indexOf(a.kind) - byPrecedence.indexOf(b.kind));
  return {
    name,
    definitions,
    ofHosts,
    isSet: definitions.some(({ isComputed }) => isComputed !== true),
    uses: read.uses,
    hasPlays: project.plays.length > 0,
    gaps: distinctGaps([...set.gaps, ...read.gaps]),
  };
}

function listLayerValues(
  { hosts, inventory }: ResolvedInventory,
  spellings: readonly string[],
): ProjectExplanation['ofHosts'] {
  const values = new Map<string, { layer: Layer; span: Span }>();
  for (const host of hosts)
    for (const layer of layersOf(host, inventory))
      for (const key of new Set(spellings)) {
        const span = nodeAt(layer.vars, key);
        if (span !== undefined) values.set(keyOfSpan(span), { layer, span });
      }
  return [...values.values()];
}

/**
 * Narrows a definition to the part of its value at a path. Undefined if the value lacks the path.
 * A template, a secret or an unknown value may have any path, so its definition is kept, as an uncertain one.
 */
function atPath(
  definition: Definition,
  [key, ...below]: readonly string[],
): Definition | undefined {
  const { value } = definition;
  const narrowed = { ...definition, span: value ?? definition.span };
  if (key === undefined) return narrowed;
  if (
    value === undefined ||
    isRedacted(value) ||
    (value.kind === 'string' && isTemplated(value.value))
  )
    return { ...narrowed, isComputed: true };
  const part = nodeAt(value, key);
  return part && atPath({ ...definition, value: part }, below);
}

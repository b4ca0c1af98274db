/** Looks up descriptions: those that users wrote, and built-in ones for Ansible and Jinja names. */
import { builtInVariables } from '../../inventory/expr/built-in-variables.js';
import { pluginsOf } from '../../formats/jinja/expressions.js';
import type { Node } from '../../formats/yaml/node.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { pathText } from '../../base/text/path-text.js';
import { declaredTypeAt, membersOf } from '../../inventory/types/type-at.js';
import { plainType, type Field, type Type } from '../../inventory/types/type.js';
import type { Analysis, InventoryIndex } from '../session/analysis.js';
import { ansibleVariables } from './ansible-variables.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/** Joins the non-empty strings as paragraphs; undefined if there are none. */
export function paragraphs(...texts: readonly (string | undefined)[]): string | undefined {
  const text = texts
    .filter((paragraph) => paragraph !== undefined && paragraph !== '')
    .join('\n\n');
  return text === '' ? undefined : text;
}

/** Returns a definition's description, searching all files in the inventory. */
export function descriptionIn(
  names: InventoryIndex | undefined,
  section: 'tags' | 'exports' | 'types' | 'variables' | 'host_sources',
  name: string,
): string | undefined {
  const describe = section === 'types' ? refinementDescription : descriptionOf;
  return names?.drafts
    .map(({ root }) => describe(nodeAt(root, section, name)))
    .find((description) => description !== undefined);
}

function descriptionOf(definition: Node | undefined): string | undefined {
  const description = nodeAt(definition, 'description');
  if (description?.kind === 'string') return description.value;
  return definition && refinementDescription(nodeAt(definition, 'type'));
}

/** Returns a refined type's description. In an object type, `description` is just a field name. */
function refinementDescription(type: Node | undefined): string | undefined {
  return (nodeAt(type, 'type') ?? nodeAt(type, 'enum')) && descriptionOf(type);
}

/** The description of a named type, or of the one that it refines. */
function typeDescription(
  type: Type | undefined,
  inventories: readonly InventoryIndex[],
): string | undefined {
  if (type?.kind === 'refined') return typeDescription(type.base, inventories);
  if (type?.kind !== 'named') return undefined;
  const owner = inventories.find(({ drafts }) =>
    drafts.some(({ source }) => source.path === type.span?.source.path),
  );
  return descriptionIn(owner, 'types', type.name) ?? typeDescription(type.type, inventories);
}

/** The fields of an object type, or of all object types in a union. */
export function fieldsOf(type: Type | undefined): readonly Field[] {
  if (type === undefined) return [];
  return membersOf(type)
    .map(plainType)
    .flatMap((member) => (member.kind === 'object' ? member.fields : []));
}

/**
 * Returns the description of an object type's field, falling back to the description of the field's
 * type.
 */
export function fieldDescription(
  owner: Type | undefined,
  name: unknown,
  inventories: readonly InventoryIndex[],
): string | undefined {
  const { span, type } = fieldsOf(owner).find((field) => field.name === name) ?? {};
  const draft =
    span &&
    inventories
      .flatMap(({ drafts }) => drafts)
      .find(({ source }) => source.path === span.source.path);
  const step = draft && pathAt(draft.root, span.start).at(-1);
  const isField = String(step?.key).replace(/\?$/, '') === name;
  return (
    (isField ? refinementDescription(step?.node) : undefined) ?? typeDescription(type, inventories)
  );
}

/**
 * Returns an export's description, falling back to its type's description. `path` identifies the
 * exporting inventory.
 */
export function exportDescription(
  path: string | undefined,
  name: string,
  analyses: readonly Analysis[],
): string | undefined {
  const analysis = analyses.find((candidate) => candidate.path === path);
  return (
    descriptionIn(analysis, 'exports', name) ??
    typeDescription(analysis?.exports.find((exported) => exported.name === name)?.type, analyses)
  );
}

/** Returns the description of a variable or nested value. Non-string keys denote list items. */
export function variableDescription(
  analysis: Analysis,
  keys: readonly (string | number | null)[],
  inventories: readonly InventoryIndex[],
): string | undefined {
  const declared = analysis.declarations?.variables.variables ?? [];
  const name = pathText(keys.map(String));
  return (
    descriptionIn(analysis, 'variables', name) ??
    fieldDescription(declaredTypeAt(declared, keys.slice(0, -1)), keys.at(-1), inventories) ??
    typeDescription(declaredTypeAt(declared, keys), inventories) ??
    ansibleVariables.get(name)?.description ??
    builtInVariables.get(name)
  );
}

interface PluginDescription {
  readonly name: string;
  /** Such as `default(default_value?, boolean?)`. */
  readonly signature: string;
  readonly description: string;
}

/** The filters or tests that expressions can use. */
export function pluginDescriptions(kind: 'filter' | 'test'): readonly PluginDescription[] {
  return [...pluginsOf(kind)]
    .filter(([name, { refused }]) => refused === undefined && /^\w+$/.test(name))
    .map(([name, { signature, description }]) => ({
      name,
      signature: signature === '' ? name : `${name}(${signature.replaceAll(' ', ', ')})`,
      description,
    }));
}

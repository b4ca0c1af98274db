/**
 * Completes keys and values in variables and exports. Suggestions come from declared types, other
 * layers and Ansible's own variables.
 */
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { isPlainText, quoted } from '../../formats/yaml/format/scalar-style.js';
import { declaredTypeAt, literalsOf, membersOf } from '../../inventory/types/type-at.js';
import { literalText, typeText, type Type } from '../../inventory/types/type.js';
import { ansibleVariables } from '../language/ansible-variables.js';
import { candidate, keyed, type Candidate, type CompletionContext } from './candidate.js';
import { fieldDescription, fieldsOf, variableDescription } from '../language/descriptions.js';
import { expectedTypeAt, stepsBelowVars } from '../language/expected-type.js';
import { assignedKeys } from './variable-names.js';
import type { CompletionTarget } from './completion-target.js';

export type KeyOffer = Pick<Candidate, 'label' | 'detail' | 'documentation' | 'rank'>;

export function completeVariables(
  context: CompletionContext,
  target: CompletionTarget,
): Candidate[] {
  const { path, slot, siblings } = target;
  const keys = stepsBelowVars(path)?.map((step) => (typeof step === 'number' ? null : step));
  const isExport = path[0] === 'exports' && path[2] === 'value';
  if (context.located.draft.kind === 'service_file' || (keys === undefined && !isExport)) return [];
  const type = expectedTypeAt(context.located, path);
  const values = slot === 'value' ? valueCandidates(target, type, keys) : [];
  const mayStartMap =
    typeof path.at(-1) === 'number' && !target.isFlow && target.quote === undefined;
  if (slot === 'value' && !mayStartMap) return values;
  const offers =
    keys === undefined
      ? fieldOffers(context, type)
      : [...(keys.length === 0 ? ansibleOffers : []), ...keyOffers(context, keys)];
  const isOption = path.at(-2) === 'transport' && keys?.length === 0;
  const keyCandidates = offers
    .filter(({ label }) => !siblings.has(label) && (!isOption || label.startsWith('ansible_')))
    .map((offer) => {
      const key =
        isPlainText(offer.label) || target.quote !== undefined ? offer.label : quoted(offer.label);
      return candidate(target, 'variable', offer.label, { ...offer, insert: keyed(target, key) });
    });
  return [...values, ...keyCandidates];
}

const ansibleOffers: readonly KeyOffer[] = [...ansibleVariables].map(
  ([label, { description }]) => ({ label, documentation: description, rank: 3 }),
);

/** The keys that are declared or set below a path of variables. Declared ones rank first. */
export function keyOffers(
  { located: { analysis }, analyses }: CompletionContext,
  keys: ValueKeys,
): readonly KeyOffer[] {
  const declared = analysis.declarations?.variables.variables ?? [];
  const labels = new Set([
    ...declared
      .filter((variable) => keys.every((key, index) => variable.keys[index] === key))
      .flatMap((variable) => variable.keys[keys.length] ?? []),
    ...fieldsOf(declaredTypeAt(declared, keys)).map(({ name }) => name),
    ...assignedKeys(analysis, keys),
  ]);
  return [...labels].map((label) => {
    const type = declaredTypeAt(declared, [...keys, label]);
    const documentation = variableDescription(analysis, [...keys, label], analyses);
    return {
      label,
      detail: type && typeText(type),
      documentation,
      rank: type === undefined ? 1 : 0,
    };
  });
}

function fieldOffers(
  { analyses }: CompletionContext,
  owner: Type | undefined,
): readonly KeyOffer[] {
  return fieldsOf(owner).map(({ name, type, required }) => ({
    label: name,
    detail: typeText(type),
    documentation: fieldDescription(owner, name, analyses),
    rank: required ? 0 : 1,
  }));
}

function valueCandidates(
  target: CompletionTarget,
  type: Type | undefined,
  keys: ValueKeys = [],
): Candidate[] {
  if (type === undefined)
    return (ansibleVariables.get(keys.join('.'))?.values ?? []).map((word) =>
      candidate(target, 'value', word, { rank: 0 }),
    );
  const literals =
    literalsOf(type) ?? membersOf(type).flatMap((member) => literalsOf(member) ?? []);
  const words =
    target.quote === undefined
      ? literals.map(literalText)
      : literals.flatMap((literal) => (literal.kind === 'string' ? literal.value : []));
  return words.map((word) => candidate(target, 'value', word, { detail: typeText(type), rank: 0 }));
}

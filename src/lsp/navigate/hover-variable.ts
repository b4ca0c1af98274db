/**
 * Builds hovers for variables: the declaration, and each distinct value with its source and hosts.
 */
import { builtInVariables } from '../../inventory/expr/built-in-variables.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { safeName } from '../../inventory/model/safe-name.js';
import {
  exportOriginText,
  originText,
  rivalsText,
  valueText,
} from '../../query/explain/explain-text.js';
import { decidingIn, type Leaf } from '../../ansible/layers/fold.js';
import { servicesIn, usesOf, valuesAt, useTargetsAt, type Use } from '../../query/explain/uses.js';
import type { PathStep } from '../../formats/yaml/path-at.js';
import { counted } from '../../base/text/counted.js';
import { memo } from '../../base/data/memo.js';
import { pathText } from '../../base/text/path-text.js';
import { shorten } from '../../base/text/shorten.js';
import { declaredTypeAt } from '../../inventory/types/type-at.js';
import { typeText } from '../../inventory/types/type.js';
import type { ExportOrigin } from '../../inventory/upstream/export-origins.js';
import type { Analysis } from '../session/analysis.js';
import { paragraphs, variableDescription } from '../language/descriptions.js';
import { hideSecrets } from '../language/hide-secrets.js';
import { maxValueLength } from '../language/parts.js';
import type { LocatedDocument } from '../session/session.js';
import { assignedKeys } from '../complete/variable-names.js';

/** The maximum number of distinct values in a hover. */
const maxValues = 8;
const maxNames = 6;

/** Describes a variable that is read, declared or composed, with its values on all hosts. */
export function aboutVariable(
  analysis: Analysis,
  keys: ValueKeys,
  analyses: readonly Analysis[],
): string | undefined {
  const [name = '', ...exactKeys] = keys
    .slice(0, keys.includes(null) ? keys.indexOf(null) : undefined)
    .map(String);
  const sourceName = assignedKeys(analysis, []).find((key) => safeName(key) === name) ?? name;
  const values = builtInVariables.has(name)
    ? undefined
    : (valuesText(analysis, valuesAt([sourceName, ...exactKeys], analysis.hostsInPlay())) ??
      'not set by the inventory');
  return paragraphs(
    `**variable** \`${pathText(keys.map((key) => key ?? '*'))}\``,
    aboutDeclaration(analysis, keys, analyses),
    values,
  );
}

/** The declared type and the description; undefined if there are none. */
export function aboutDeclaration(
  analysis: Analysis,
  keys: readonly (string | number | null)[],
  analyses: readonly Analysis[],
): string | undefined {
  const declared = analysis.declarations?.variables.variables ?? [];
  const type = declaredTypeAt(declared, keys);
  const isRequired = declared.some(
    ({ name, required }) => required && name === pathText(keys.map(String)),
  );
  return paragraphs(
    type && `declared as \`${typeText(type)}\`${isRequired ? ', required' : ''}`,
    variableDescription(analysis, keys, analyses),
  );
}

/** "2 hosts: web1, web2" */
export function hostsText(names: readonly string[]): string {
  return `${counted(names.length, 'host')}: ${names.slice(0, maxNames).join(', ')}${names.length > maxNames ? ' …' : ''}`;
}

/**
 * Describes the values that hosts get for the variable at `steps`, each with its hosts and source.
 */
export function aboutValue(
  { analysis, draft }: LocatedDocument,
  steps: readonly PathStep[],
): string | undefined {
  const { loaded } = analysis.bestResolution();
  const subjects = useTargetsAt(
    loaded.inventory,
    steps,
    draft.kind === 'service_file' ? servicesIn(loaded.inventory.services, draft.source.path) : [],
  );
  const [subject] = subjects;
  if (subject?.kind !== 'variable') return undefined;
  return (
    valuesText(analysis, usesOf(subject, analysis.hostsInPlay())) ??
    `no host gets ${subject.keys.length === 0 ? 'a value from here' : `\`${pathText(subject.keys)}\` from here`}`
  );
}

function valuesText(analysis: Analysis, uses: readonly Use[]): string | undefined {
  const { loaded } = analysis.bestResolution();
  const groups = new Map<string, string[]>();
  for (const { host, keys, leaf } of uses) {
    if (leaf === undefined) continue;
    const origins = leaf.winners.flatMap(
      ({ span }) => loaded.workspace.upstreams?.originsAt(span) ?? [],
    );
    const rivals = leaf.rivals === undefined ? '' : `, ${rivalsText(leaf)}`;
    const line = `\`${pathText(keys)}\` ${outcomeText(leaf, keys)}  \n${originText(decidingIn(leaf))}${rivals}${origins.map((origin) => `  \n${originLine(origin)}`).join('')}`;
    memo(groups, line, () => []).push(host.host.name);
  }
  if (groups.size === 0) return undefined;
  const entries = [...groups]
    .slice(0, maxValues)
    .map(([line, names]) => `${line}  \n${hostsText(names)}`);
  return [
    ...entries,
    ...(groups.size > maxValues ? [`and ${groups.size - maxValues} more`] : []),
  ].join('\n\n');
}

function outcomeText(leaf: Leaf, keys: Use['keys']): string {
  const value = leaf.value && hideSecrets(leaf.value, keys);
  if (leaf.outcome === 'nothing') return 'is not set';
  return leaf.outcome === 'map'
    ? 'is a map'
    : `= \`${shorten(valueText({ ...leaf, value }, true), maxValueLength)}\``;
}

export function originLine(origin: ExportOrigin): string {
  return exportOriginText(origin).trimStart();
}

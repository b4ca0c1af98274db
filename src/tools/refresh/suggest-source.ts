/**
 * Writes the sections that turn the real records of a source into hosts. The text is a complete
 * inventory. Of the values of records, it shows only those that it proposes as tags.
 */
import { diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { foldColumn } from '../../inventory/host-sources/check-paths.js';
import { compileReader } from '../../inventory/host-sources/pick-fields.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import { nodeToJson } from '../../inventory/model/json.js';
import type { System } from '../../base/platform/system.js';
import { textAt } from '../../base/source/source.js';
import type { Entry } from '../../formats/yaml/node.js';
import { counted } from '../../base/text/counted.js';
import { literalText } from '../../inventory/types/type.js';
import { chooseFields, type ChosenField } from './choose-fields.js';
import { fetchAnswer } from './source-types.js';
import { surveyRecords, type Survey } from './survey-records.js';

/** The lines below each top-level key. */
export interface SuggestedSections {
  readonly types: readonly string[];
  readonly host_sources: readonly string[];
  readonly tags: readonly string[];
  readonly hosts: readonly string[];
}

/** Names that the inventory or an earlier suggestion already defines. Both sets are extended. */
export interface DefinedNames {
  readonly types: Set<string>;
  readonly tags: Set<string>;
}

/** Variables that Ansible reserves, or that would hide a keyword. */
const reservedWords =
  /^(?:name|tags|port|environment|connection|role|roles|groups|hosts|vars|order|serial|timeout|action|args|delay|strategy|type)$/;
const maxOtherKeys = 60;
const fieldNames: Readonly<Partial<Record<ChosenField['use'], string>>> = {
  name: 'name',
  host: 'address',
  port: 'port',
  user: 'user',
};

export async function suggestSource(
  system: System,
  hostSource: HostSource,
  defined: DefinedNames,
): Promise<Outcome<SuggestedSections | undefined>> {
  const { value: answer, diagnostics } = await fetchAnswer(system, { ...hostSource, fields: [] });
  if (answer === undefined) return { value: undefined, diagnostics };
  const where = hostSource.where && compileReader(hostSource.where);
  const records = answer.records.filter((record) => {
    const selected = where?.read(record);
    return (
      record.fault === undefined &&
      (selected === undefined ||
        (selected.ok && selected.value.kind === 'bool' && selected.value.value))
    );
  });
  const survey = surveyRecords(records, answer.columns !== undefined);
  const fields = chooseFields(survey);
  if (fields.some(({ use }) => use === 'name'))
    return { value: writeSections(hostSource, survey, fields, defined), diagnostics };
  const message = `the source \`${hostSource.name}\` has no records with a name, so there is nothing to suggest`;
  const help = `check the source${where ? ' and its `where`' : ''}`;
  return {
    value: undefined,
    diagnostics: [...diagnostics, diagnostic('source/too-few', hostSource, message, { help })],
  };
}

export function joinSuggestions(suggestions: readonly SuggestedSections[]): string {
  return (['types', 'host_sources', 'tags', 'hosts'] as const)
    .flatMap((key) => {
      const lines = suggestions.flatMap((sections) => sections[key]);
      return lines.length === 0 ? [] : `${key}:\n${lines.map((line) => `  ${line}\n`).join('')}`;
    })
    .join('\n');
}

function writeSections(
  { name, options }: HostSource,
  survey: Survey,
  chosen: readonly ChosenField[],
  defined: DefinedNames,
): SuggestedSections {
  const names = new Set<string>();
  const fields = chosen.map((field) => ({
    ...field,
    name: claimName(fieldNames[field.use] ?? field.key.word, names),
    enumName: field.choices && claimName(capitalize(field.key.word), defined.types),
  }));
  const refer = (field: { readonly name: string }): string => `"\${${name}.${field.name}}"`;
  const withUse = (...uses: readonly string[]): typeof fields =>
    fields.filter(({ use }) => uses.includes(use));
  const tags = [...new Set(fields.flatMap(({ choices }) => choices ?? []))].filter(
    (tag) => !defined.tags.has(tag),
  );
  for (const tag of tags) defined.tags.add(tag);
  const settings = withUse('host', 'port', 'user').map(
    (field) => `, ${field.use}: ${refer(field)}`,
  );
  const variables = withUse('variable').map(
    (field) =>
      `    ${reservedWords.test(field.name) ? `host_${field.name}` : field.name}: ${refer(field)}`,
  );
  return {
    types: fields.flatMap(({ enumName, choices = [] }) =>
      enumName ? `${enumName}: {enum: [${choices.map(quote).join(', ')}]}` : [],
    ),
    host_sources: [
      `${name}:`,
      ...options.entries
        .filter(({ key }) => key !== 'fields')
        .map((entry) => `  ${writeOption(entry)}`),
      `  fields:  # from ${counted(survey.count, 'record')}`,
      ...fields.map((field) => `    ${writeField(field, survey.isText)}`),
      ...listOtherKeys(survey, chosen).map((line) => `    # ${line}`),
    ],
    tags: tags.map((tag) => `${quote(tag)}: {}`),
    hosts: [
      `- each: ${name}`,
      ...withUse('name').map((field) => `  name: ${refer(field)}`),
      ...(withUse('tag').length === 0 ? [] : [`  tags: [${withUse('tag').map(refer).join(', ')}]`]),
      ...(settings.length === 0 ? [] : [`  transport: {type: ssh${settings.join('')}}`]),
      ...(variables.length === 0 ? [] : ['  vars:', ...variables]),
    ],
  };
}

function claimName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}${number}`;
  taken.add(name);
  return name;
}

function capitalize(word: string): string {
  return word.replace(/s$/, '').replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
}

function quote(value: string): string {
  return literalText({ kind: 'string', value });
}

function writeOption({ key, value }: Entry): string {
  const written = textAt(value);
  const isInline =
    !/\n|^[-*&|>]/.test(written) && (value.kind !== 'map' || written.startsWith('{'));
  return `${key}: ${isInline ? written : nodeToJson(value, { unit: '', redact: true, markTemplates: false }, '')}`;
}

function writeField(
  {
    name,
    enumName,
    key,
    type,
    isOptional,
    note,
  }: ChosenField & { readonly name: string; readonly enumName: string | undefined },
  isText: boolean,
): string {
  const item = type === 'list' ? `list<${enumName ?? ''}>` : (enumName ?? type);
  const written = isOptional && item !== 'any' ? `${item} | null` : item;
  const column =
    isText && /^[a-z]\w*$/.test(foldColumn(key.path[0])) && key.word !== 'record'
      ? key.word
      : key.from;
  const from = /^[\w.]+$/.test(column)
    ? quote(column)
    : JSON.stringify(column.replace(/\["([^"'\\]*)"\]/g, "['$1']"));
  const declaration = column === name ? written : `{type: ${written}, from: ${from}}`;
  return `${quote(name)}: ${declaration}${note === undefined ? '' : `  # ${note}`}`;
}

/** The names of the keys that were not chosen, in lines of a comment. */
function listOtherKeys({ keys }: Survey, chosen: readonly ChosenField[]): string[] {
  const used = new Set(chosen.map(({ key }) => key));
  const others = keys
    .filter((key) => !used.has(key) && key.path.every((step) => typeof step === 'string'))
    .sort((a, b) => a.path.length - b.path.length)
    .map(({ from }) => from)
    .filter((from) => /^[\w.]+$/.test(from));
  if (others.length === 0) return [];
  const rest = others.length > maxOtherKeys ? ` and ${others.length - maxOtherKeys} more` : '';
  return (
    `other keys: ${others.slice(0, maxOtherKeys).join(', ')}${rest}`.match(
      /\S.{0,94}(?= |$)|\S+/g,
    ) ?? []
  );
}

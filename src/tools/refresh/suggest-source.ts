/**
 * Writes the sections that turn the real records of a source into hosts. The text is a complete
 * inventory. Of the values of records, it shows only those that it proposes as tags or connections.
 */
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { compileReader } from '../../inventory/host-sources/pick-fields.js';
import {
  reportUnreadable,
  type Answer,
  type RawRecord,
} from '../../inventory/host-sources/answer.js';
import { chooseRecords } from '../../inventory/host-sources/list-records.js';
import { hasSpacedWords, writeSeparators } from '../../inventory/host-sources/split-cell.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import { nodeToJson } from '../../inventory/model/json.js';
import type { System } from '../../base/platform/system.js';
import { textAt } from '../../base/source/source.js';
import type { Entry } from '../../formats/yaml/node.js';
import { counted } from '../../base/text/counted.js';
import { literalText } from '../../inventory/types/type.js';
import { chooseFields, type ChosenField, type ChosenFields } from './choose-fields.js';
import { mapsNamesToAddresses } from './choose-identity.js';
import { isLikelyTag, listTagNames } from './choose-tags.js';
import { addDeclaredKeys } from './declared-keys.js';
import { fetchAnswer } from '../../ansible/fetch/source-types.js';
import { suggestWhere } from './suggest-where.js';
import { reportEmpty, reportNameless, warnOfOmitted } from './suggest-messages.js';
import {
  listKeys,
  sortedByDepth,
  surveyRecords,
  type Survey,
  type SurveyedKey,
  withSingleQuotes,
  writeReference,
} from './survey-records.js';

/** The lines below each top-level key. */
interface SuggestedSections {
  readonly types: readonly string[];
  readonly host_sources: readonly string[];
  readonly tags: readonly string[];
  readonly hosts: readonly string[];
}

/** Names that the inventory or an earlier suggestion already defines. Both sets are extended. */
interface DefinedNames {
  readonly types: Set<string>;
  readonly tags: Set<string>;
}

/** Variables that Ansible reserves, or that would hide a keyword. */
const reservedWords =
  /^(?:name|tags|port|environment|connection|role|roles|groups|hosts|vars|order|serial|timeout|action|args|delay|strategy|type)$/;
const fieldNames: Readonly<Partial<Record<ChosenField['use'], string>>> = {
  name: 'name',
  host: 'address',
  port: 'port',
  user: 'user',
  connection: 'connection',
};

export async function suggestSource(
  system: System,
  hostSource: HostSource,
  defined: DefinedNames,
): Promise<Outcome<SuggestedSections | undefined>> {
  const fetched = await fetchAnswer(system, { ...hostSource, fields: [] });
  const answer = fetched.value;
  if (answer === undefined) return { value: undefined, diagnostics: fetched.diagnostics };
  if (answer.conflict !== undefined)
    return { value: undefined, diagnostics: [reportUnreadable(hostSource, answer.conflict)] };
  const where = hostSource.where && compileReader(hostSource.where);
  const all = listSuggested(hostSource, answer);
  const records = all.filter((record) => {
    const selected = where?.read(record);
    return (
      record.fault === undefined &&
      (selected === undefined ||
        (selected.ok && selected.value.kind === 'bool' && selected.value.value))
    );
  });
  const declared = addDeclaredKeys(
    hostSource,
    { ...answer, records },
    surveyRecords(records, answer.columns !== undefined),
  );
  const undecoded = answer.findUndecoded?.();
  if (undecoded !== undefined)
    return { value: undefined, diagnostics: [reportUnreadable(hostSource, undecoded)] };
  const survey = declared.value;
  const diagnostics = [...fetched.diagnostics, ...declared.diagnostics];
  const chosen = chooseFields(survey);
  if (chosen === undefined) {
    const obstacle =
      survey.count === 0 ? reportEmpty(hostSource, all) : reportNameless(hostSource, survey);
    return { value: undefined, diagnostics: [...diagnostics, obstacle] };
  }
  const sections = writeSections(hostSource, survey, chosen, defined);
  const omitted = answer.listOmitted?.() ?? [];
  if (omitted.length === 0) return { value: sections, diagnostics };
  const comments = [
    `\`${hostSource.name}\` does not read these resources; write their groups and variables as tags:`,
    ...omitted.map((line) => `  ${line}`),
  ];
  return {
    value: { ...sections, hosts: [...comments.map((line) => `# ${line}`), ...sections.hosts] },
    diagnostics: [...diagnostics, warnOfOmitted(hostSource, omitted)],
  };
}

/** A JSON document such as `{"web1": "192.0.2.1"}` can be one record, or one for each entry. */
function listSuggested(hostSource: HostSource, answer: Answer): readonly RawRecord[] {
  const { records, plainRecords } = chooseRecords(hostSource, answer);
  if (plainRecords === undefined || plainRecords === records) return records;
  return mapsNamesToAddresses(surveyRecords(records, false)) ? plainRecords : records;
}

export function joinSuggestions(suggestions: readonly SuggestedSections[]): string {
  return (['types', 'host_sources', 'tags', 'hosts'] as const)
    .flatMap((key) => {
      const lines = suggestions.flatMap((sections) => sections[key]);
      return lines.length === 0 ? [] : `${key}:\n${lines.map((line) => `  ${line}\n`).join('')}`;
    })
    .join('\n');
}

/** A chosen field with its name in the suggestion, and that of its enum. */
type NamedField = ChosenField & { readonly name: string; readonly enumName: string | undefined };

function writeSections(
  { name, options, where }: HostSource,
  survey: Survey,
  { fields: chosen, otherAddresses }: ChosenFields,
  defined: DefinedNames,
): SuggestedSections {
  const names = new Set(chosen.flatMap(({ key }) => key.field?.name ?? []));
  const fields = chosen.map((field) => ({
    ...field,
    name: field.key.field?.name ?? claimName(fieldNames[field.use] ?? field.key.word, names),
    enumName: field.choices && claimName(capitalize(field.key.word), defined.types),
  }));
  const tags = [
    ...new Set(fields.flatMap((field) => (field.use === 'tag' ? listTagNames(field) : []))),
  ].filter((tag) => !defined.tags.has(tag));
  for (const tag of tags) defined.tags.add(tag);
  const texts = fields.filter(({ use }) => use === 'text');
  const used = new Set(chosen.map(({ key }) => key));
  const others = sortedByDepth(survey.keys.filter((key) => !used.has(key)));
  const comments = [
    ...mentionSpaces(fields),
    ...mentionUnfitColumns(survey, fields),
    ...(texts.length === 0
      ? []
      : ['free text could hold secrets; check these before you use them:']),
    ...texts.map((field) => writeField(field, survey.isText)),
    ...wrapKeys(
      'no address was chosen, so Ansible connects to the name; addresses are in',
      otherAddresses,
    ),
    ...wrapKeys('other keys:', others),
  ];
  return {
    types: fields.flatMap(({ enumName, choices = [] }) =>
      enumName ? `${enumName}: {enum: [${choices.map(quote).join(', ')}]}` : [],
    ),
    host_sources: [
      `${name}:`,
      ...options.entries
        .filter(({ key }) => key !== 'fields')
        .map((entry) => `  ${writeOption(entry)}`),
      ...(where === undefined ? suggestWhere(survey) : []).map((line) => `  # ${line}`),
      `  fields:  # from ${counted(survey.count, 'record')}`,
      ...fields.flatMap((field) =>
        field.use === 'text' ? [] : `    ${writeField(field, survey.isText)}`,
      ),
      ...comments.map((line) => `    # ${line}`),
    ],
    tags: tags.map((tag) => `${quote(tag)}: {}`),
    hosts: writeEntry(name, fields),
  };
}

/** Spaces may separate the tags in a cell, but only the author can know that. */
function mentionSpaces(fields: readonly NamedField[]): string[] {
  const spaced = fields.filter(
    ({ use, choices }) => use === 'tag' && choices?.some(hasSpacedWords),
  );
  const example = spaced.find(({ key }) => key.word.endsWith('s')) ?? spaced[0];
  if (example === undefined) return [];
  const { name, key, separators = [] } = example;
  const column = key.isComputed ? JSON.stringify(key.from) : key.word;
  const from = name === column ? '' : `, from: ${column}`;
  return [
    `a value with spaces is one tag in: ${spaced.map((field) => field.name).join(', ')}`,
    'if spaces separate the tags of a column, say so in the draft, and run `refresh --suggest` again:',
    `  fields: {${name}: {type: list<string>${from}, ${writeSeparators([...separators, ' '])}}}`,
  ];
}

/** Names the columns of a table that look like tags, but give none. */
function mentionUnfitColumns({ keys, isText }: Survey, fields: readonly NamedField[]): string[] {
  const tagKeys = new Set(fields.flatMap(({ use, key }) => (use === 'tag' ? key : [])));
  return wrapKeys(
    'no tags, since there are too many values, or one cannot have a group of its own:',
    isText ? keys.filter((key) => isLikelyTag(key) && !tagKeys.has(key)) : [],
  );
}

function writeEntry(sourceName: string, fields: readonly NamedField[]): string[] {
  const refer = ({ name, prefix = '' }: NamedField): string =>
    `"${prefix}\${${sourceName}.${name}}"`;
  const withUse = (...uses: readonly ChosenField['use'][]): NamedField[] =>
    fields.filter(({ use }) => uses.includes(use));
  const settings = withUse('host', 'port', 'user', 'connection');
  // A transport would also set `ansible_connection`, which overrides `connection: local` in a play.
  const variables = [
    ...settings.map((field) => `ansible_${field.use}: ${refer(field)}`),
    ...withUse('variable').map(
      (field) => `${reservedWords.test(field.name) ? 'host_' : ''}${field.name}: ${refer(field)}`,
    ),
  ];
  return [
    `- each: ${sourceName}`,
    ...withUse('name').map((field) => `  name: ${refer(field)}`),
    ...(withUse('tag').length === 0 ? [] : [`  tags: [${withUse('tag').map(refer).join(', ')}]`]),
    ...(variables.length === 0 ? [] : ['  vars:', ...variables.map((line) => `    ${line}`)]),
  ];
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
  { name, enumName, key, type, isOptional, filter, separators, notes = [] }: NamedField,
  isText: boolean,
): string {
  const item = type === 'list' ? `list<${enumName ?? ''}>` : (enumName ?? type);
  const written = isOptional && item !== 'any' ? `${item} | null` : item;
  const column = writeReference(key, isText);
  const operand = key.isComputed ? `(${column})` : column;
  const filtered =
    filter && `${operand} | ${filter}${isOptional ? ` if ${operand} else none` : ''}`;
  const expression = filtered ?? column;
  const from = /^[\w.]+$/.test(expression)
    ? quote(expression)
    : JSON.stringify(withSingleQuotes(expression));
  const options = [
    ...(expression === name ? [] : [`from: ${from}`]),
    ...(separators === undefined ? [] : [writeSeparators(separators)]),
  ];
  const declaration = options.length === 0 ? written : `{type: ${written}, ${options.join(', ')}}`;
  return `${quote(name)}: ${declaration}${notes.length === 0 ? '' : `  # ${notes.join('; ')}`}`;
}

/** Lists keys in lines that end after a comma. */
function wrapKeys(lead: string, keys: readonly SurveyedKey[]): string[] {
  if (keys.length === 0) return [];
  return `${lead} ${listKeys(keys)}`.match(/\S.{0,93}(?:,(?= )|$)|\S.*?(?:,(?= )|$)/g) ?? [];
}

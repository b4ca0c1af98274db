/** Chooses the fields that `refresh --suggest` proposes: a name, a connection, tags and variables. */
import { byCodePoint } from '../../base/data/order.js';
import type { Separators } from '../../inventory/host-sources/split-cell.js';
import { textOf } from '../../inventory/model/read.js';
import { counted } from '../../base/text/counted.js';
import type { BuiltInName } from '../../inventory/types/type.js';
import { countFitting, listKeys, type Survey, type SurveyedKey } from './survey-records.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Node } from '../../formats/yaml/node.js';
import { chooseName, chooseAddress } from './choose-identity.js';
import { chooseTags } from './choose-tags.js';

export interface ChosenField {
  /** `text` is free text, which is only suggested in a comment because it could hold secrets. */
  readonly use: 'name' | 'host' | 'port' | 'user' | 'connection' | 'tag' | 'variable' | 'text';
  readonly key: SurveyedKey;
  /** A built-in type, or `enum` or `list` for the enum of `choices`. */
  readonly type: string;
  readonly choices?: readonly string[];
  /** Set for a column of lists. */
  readonly separators?: Separators | undefined;
  /** The text before each value in the name of its tag. */
  readonly prefix?: string;
  readonly isOptional: boolean;
  /** The filter that gives the values their type. */
  readonly filter?: 'int' | undefined;
  readonly notes?: readonly string[];
}

export interface ChosenFields {
  readonly fields: readonly ChosenField[];
  /** The keys with addresses, if none of them is convincing. */
  readonly otherAddresses: readonly SurveyedKey[];
}

/** Keys whose text describes a machine. They are only trusted while their values are a few plain words. */
const harmlessKey =
  /(?:^|_)(?:rack|row|room|building|city|country|region|zone|datacenter|dc|cluster|os|platform|distribution|arch|architecture|vendor|manufacturer|model|type|size|flavou?r|image|version|status|state|owner|department|tenant|project|domain|fqdn|hostname|mac|vlan|role|env|environment|site|location|team)$/;
const plainWords = /^(?!-)[\p{L}\p{N} ._/~()+-]{1,64}$|^[\da-f]{2}(?::[\da-f]{2}){5}$/iu;
const settingKey = /^ansible_(?!(?:ssh_)?(?:host|port|user)$|connection$|facts$)/;

/** With more keys than this, a source is an API whose keys are mostly of no interest. */
const maxVariables = 16;

/** Every key that a field of the draft reads is among them. Undefined without a name. */
export function chooseFields(survey: Survey): ChosenFields | undefined {
  const declared = (name: string): SurveyedKey | undefined =>
    survey.keys.find(({ field }) => field?.name === name);
  const name = chooseName(survey, declared('name'));
  if (name === undefined) return undefined;
  const hostNames = new Set(name.key.values.map(textOf));
  const rest = { ...survey, keys: survey.keys.filter((key) => key !== name.key) };
  const { choice: address, seen } = chooseAddress(rest, declared('address'));
  const settings = [
    { ...name, use: 'name', isOptional: false } as const,
    address && { ...describe(survey, address.key, 'host', address.type), notes: address.notes },
    chooseSetting(rest, 'port', /^(?:ansible_)?(?:ssh_)?port$/),
    chooseSetting(rest, 'user', /^(?:ansible_)?(?:ssh_)?user(?:_?name)?$|^login$/),
    chooseConnection(rest),
  ].filter((field) => field !== undefined);
  const tags = chooseTags(rest, hostNames).map((choice) => ({
    ...describe(survey, choice.key, 'tag', choice.type),
    ...choice,
  }));
  const used = new Set([...settings, ...tags].map(({ key }) => key));
  const variables = listVariables(survey).filter((key) => !used.has(key));
  return {
    fields: [
      ...settings,
      ...tags,
      ...[...groupedBy(variables, ({ field, word }) => field?.name ?? word).values()].map((keys) =>
        chooseVariable(survey, keys.find(({ field }) => field) ?? keys[0]),
      ),
    ],
    otherAddresses: address === undefined ? seen : [],
  };
}

/** The keys that may become variables: Ansible's settings, the top level of a small record, and the fields of the draft. */
function listVariables({ keys }: Survey): SurveyedKey[] {
  const topLevel = keys.filter(({ path }) => path.length === 1);
  const likely = [
    ...keys.filter(({ word, path }) => settingKey.test(word) && typeof path.at(-1) === 'string'),
    ...(topLevel.length > maxVariables ? [] : topLevel).filter(
      ({ word }) => !/^(?:inventory_|ansible_|group_names$|record_key$|id$)/.test(word),
    ),
  ].filter(({ word }) => /^[a-z]\w*$/.test(word));
  return [...likely, ...keys.filter(({ field }) => field)];
}

function chooseVariable(survey: Survey, key: SurveyedKey): ChosenField {
  const separators = key.field?.separators;
  const type = separators === undefined ? inferType(survey, key) : 'list<string>';
  const isSetting = settingKey.test(key.word);
  const isPlain = (value: Node): boolean => {
    if (value.kind === 'list') return value.items.every(isPlain);
    const text = textOf(value);
    return text === undefined || (plainWords.test(text) && !(isSetting && /[ ()]/.test(text)));
  };
  const isHarmless =
    key.field !== undefined ||
    !/string|any/.test(type) ||
    ((isSetting || harmlessKey.test(key.words)) && key.values.every(isPlain));
  return { ...describe(survey, key, isHarmless ? 'variable' : 'text', type), separators };
}

function describe(
  { count }: Survey,
  key: SurveyedKey,
  use: ChosenField['use'],
  type: string,
): ChosenField {
  return { use, key, type, isOptional: key.values.length < count };
}

/** An expression of the draft wins over Ansible's own variable, and that over a column that is only called `port`. */
function chooseSetting(
  survey: Survey,
  use: 'port' | 'user',
  word: RegExp,
): ChosenField | undefined {
  const type = use === 'port' ? 'port' : 'string';
  const named = survey.keys.filter((each) => word.test(each.word));
  const [key, ...rivals] = new Set([
    ...survey.keys.filter(({ field }) => field?.name === use && field.from !== undefined),
    ...named.filter((each) => each.word.startsWith('ansible_')),
    ...named.filter((each) => each.word.startsWith('ssh_')),
    ...named.filter(
      (each) =>
        each.path.length === 1 &&
        !/^(?:ansible|ssh)_/.test(each.word) &&
        countFitting(each, type, true) * 2 > each.values.length,
    ),
  ]);
  if (key === undefined) return undefined;
  const invalid = key.values.length - countFitting(key, type, true);
  const hasText =
    use === 'port' && !survey.isText && key.values.some(({ kind }) => kind === 'string');
  return {
    ...describe(survey, key, use, type),
    filter: hasText ? 'int' : undefined,
    notes: [
      ...(invalid > 0
        ? [`it is not a ${use} in ${counted(invalid, 'record')}: fix the source`]
        : []),
      ...(rivals.length > 0 ? [`could also be ${listKeys(rivals, 5)}`] : []),
    ],
  };
}

/** Undefined if all hosts use ssh. */
function chooseConnection(survey: Survey): ChosenField | undefined {
  const key = survey.keys.find(({ word }) => word === 'ansible_connection');
  const choices = [...new Set(key?.values.map((value) => textOf(value) ?? ''))].sort(byCodePoint);
  return key === undefined || choices.every((choice) => choice === 'ssh')
    ? undefined
    : {
        ...describe(survey, key, 'connection', 'enum'),
        choices: choices.filter((choice) => /^[\w.]+$/.test(choice)),
        notes: choices.includes('local')
          ? ['with `local`, the source can run tasks on the controller']
          : [],
      };
}

function inferType({ isText }: Survey, key: SurveyedKey): string {
  const isTextList = (value: Node): boolean =>
    value.kind === 'list' && value.items.every(({ kind }) => kind === 'string');
  if (key.values.every(isTextList)) return 'list<string>';
  const texts = key.values.map((value) => textOf(value) ?? '');
  // As numbers, `007` and `1.10` would lose digits.
  if (isText && texts.every((text) => /^(?:0|-?[1-9]\d*)$/.test(text))) return 'integer';
  if (isText && texts.every((text) => /^(?:true|false|yes|no)$/i.test(text))) return 'boolean';
  const types: readonly BuiltInName[] = ['boolean', 'integer', 'number', 'ip', 'string'];
  return types.find((type) => countFitting(key, type, false) === key.values.length) ?? 'any';
}

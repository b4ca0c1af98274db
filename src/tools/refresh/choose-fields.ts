/** Chooses the fields that `refresh --suggest` proposes: a name, a connection, tags and variables. */
import { byCodePoint } from '../../base/data/order.js';
import { splitCell } from '../../inventory/host-sources/field-values.js';
import { controllerNames } from '../../inventory/host-sources/unique-names.js';
import { isHostName } from '../../inventory/model/build-hosts.js';
import { textOf } from '../../inventory/model/read.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { counted } from '../../base/text/counted.js';
import type { BuiltInName } from '../../inventory/types/type.js';
import { countFitting, type Survey, type SurveyedKey } from './survey-records.js';
import { groupedBy } from '../../base/data/grouped-by.js';

export interface ChosenField {
  readonly use: 'name' | 'host' | 'port' | 'user' | 'tag' | 'variable';
  readonly key: SurveyedKey;
  /** A built-in type; for a tag, the type of its items is the enum of `choices`. */
  readonly type: string;
  readonly choices?: readonly string[];
  readonly isOptional: boolean;
  readonly note?: string | undefined;
}

/** Patterns for the expression in lower case with `_` between the words, the most likely first. */
const likelyNames = [
  /^(?:ec2_)?(?:tags|labels)_name$/,
  /^(?:record_)?(?:input_)?(?:host_?name|name|fqdn|host|server(?:_name)?|device(?:_name)?|vm(?:_name)?)$/,
  /^(?:inventory_hostname|record_key)$/,
  /^(?:instance_)?id$/,
];
const likelyAddresses = [
  /(?:^|_)ansible_host$/,
  /^private_ip(?:_address)?$/,
  /^(?:record_|input_)?(?:ip|ip_?address|address|ipv4(?:_address)?|default_ip_address|access_ip_v4)$/,
  /network_ip$|^ipv4_addresses_1_0$/,
];
const likelyTag =
  /^(?:roles?|env|environment|stage|tier|groups?|group_names|tags|site|location|function|team)$/;
const validTag = /^[A-Za-z0-9][A-Za-z0-9_-]*$/;
const reservedGroups = ['all', 'ungrouped'];
const maxChoices = 40;

/** With more keys than this, a source is an API whose keys are mostly of no interest. */
const maxVariables = 16;

export function chooseFields(survey: Survey): ChosenField[] {
  const name = chooseName(survey);
  const hostNames = new Set(name?.key.values.map(textOf));
  const rest = { ...survey, keys: survey.keys.filter((key) => key !== name?.key) };
  const settings = [
    name,
    chooseAddress(rest),
    chooseSetting(rest, 'port', /^(?:ansible_|ssh_)?port$/),
    chooseSetting(rest, 'user', /^(?:ansible_|ssh_)?user(?:_?name)?$|^login$/),
  ].filter((field) => field !== undefined);
  const labels = rest.keys
    .filter(
      ({ path, word }) =>
        likelyTag.test(word) && path.length <= 3 && path.every((step) => typeof step === 'string'),
    )
    .sort((a, b) => a.path.length - b.path.length)
    .flatMap((key) => chooseTag(survey, key, hostNames) ?? []);
  const tags = [...groupedBy(labels, ({ key }) => key.word).values()].map(([first]) => first);
  const used = new Set([...settings, ...tags].map(({ key }) => key));
  const topLevel = survey.keys.filter(({ path }) => path.length === 1);
  const variables =
    topLevel.length > maxVariables
      ? []
      : topLevel.filter(
          (key) =>
            !used.has(key) &&
            /^[a-z]\w*$/.test(key.word) &&
            !/^(?:inventory_|ansible_|group_names$|record_key$|id$)/.test(key.word),
        );
  return [
    ...settings,
    ...tags,
    ...variables.map((key) => describe(survey, key, 'variable', inferType(survey, key))),
  ];
}

function describe(
  { count }: Survey,
  key: SurveyedKey,
  use: ChosenField['use'],
  type: string,
): ChosenField {
  return { use, key, type, isOptional: key.values.length < count };
}

function rank(keys: readonly SurveyedKey[], patterns: readonly RegExp[]): SurveyedKey[] {
  const fold = ({ from }: SurveyedKey): string =>
    from.toLowerCase().replace(/\W+/g, '_').replace(/_$/, '');
  return patterns.flatMap((pattern) => keys.filter((key) => pattern.test(fold(key))));
}

/** Prefers a label that names every record once, then an ID, and explains what was passed over. */
function chooseName(survey: Survey): ChosenField | undefined {
  const ranked = rank(survey.keys, likelyNames);
  const candidates =
    ranked.length > 0 ? ranked : survey.keys.filter(({ path }) => path.length === 1);
  const key =
    candidates.find((candidate) => findNameFault(survey, candidate) === undefined) ?? candidates[0];
  const [best] = ranked;
  if (key === undefined) return undefined;
  const fault = findNameFault(survey, best ?? key);
  const isHostname = countFitting(key, 'hostname', false) === key.values.length;
  return {
    ...describe(survey, key, 'name', isHostname ? 'hostname' : 'string'),
    isOptional: false,
    note:
      fault &&
      (key === (best ?? key)
        ? `${fault}: fix the source`
        : `not ${best?.from ?? ''}, since ${fault}`),
  };
}

function findNameFault({ count }: Survey, { values }: SurveyedKey): string | undefined {
  const names = values.map((value) => textOf(value) ?? '');
  const invalid =
    count - names.filter((name) => isHostName(name) && !controllerNames.includes(name)).length;
  if (invalid > 0) return `it is missing or not a host name in ${counted(invalid, 'record')}`;
  return new Set(names).size < count ? 'several records have the same one' : undefined;
}

function chooseAddress(survey: Survey): ChosenField | undefined {
  const { keys, isText } = survey;
  const isMostly = (key: SurveyedKey, type: BuiltInName): boolean =>
    countFitting(key, type, isText) * 2 > key.values.length;
  const ranked = rank(keys, likelyAddresses);
  const key =
    ranked.find((each) => isMostly(each, 'ip') || isMostly(each, 'hostname')) ??
    keys.find((each) => isMostly(each, 'ip'));
  if (key === undefined) return undefined;
  const [ips, names] = [countFitting(key, 'ip', isText), countFitting(key, 'hostname', isText)];
  const invalid = key.values.length - ips - names;
  return {
    ...describe(survey, key, 'host', names === 0 ? 'ip' : 'hostname | ip'),
    note:
      invalid > 0
        ? `it is not an address in ${counted(invalid, 'record')}: fix the source`
        : undefined,
  };
}

function chooseSetting(
  survey: Survey,
  use: 'port' | 'user',
  word: RegExp,
): ChosenField | undefined {
  const type = use === 'port' ? 'port' : 'string';
  const key = survey.keys.find(
    (each) =>
      word.test(each.word) &&
      (each.path.length === 1 || each.word.startsWith('ansible_')) &&
      countFitting(each, type, survey.isText) === each.values.length,
  );
  return key && describe(survey, key, use, type);
}

function chooseTag(
  survey: Survey,
  key: SurveyedKey,
  hostNames: ReadonlySet<string | undefined>,
): ChosenField | undefined {
  const lists = key.values.map((value) => {
    if (value.kind === 'list') return value.items;
    return survey.isText ? splitCell(textOf(value) ?? '') : [value];
  });
  const texts = lists.flat().map((item) => textOf(item) ?? '');
  const choices = [
    ...new Set(survey.isText ? texts.map((text) => text.toLowerCase()) : texts),
  ].sort(byCodePoint);
  const isUsable = (choice: string): boolean =>
    validTag.test(choice) && !reservedGroups.includes(choice) && !hostNames.has(safeName(choice));
  const areDistinct = new Set(choices.map(safeName)).size === choices.length;
  if (
    choices.length === 0 ||
    choices.length > maxChoices ||
    !areDistinct ||
    !choices.every(isUsable)
  )
    return undefined;
  const isList =
    key.values.some(({ kind }) => kind === 'list') || lists.some((items) => items.length > 1);
  if (isList && !survey.isText && key.values.some(({ kind }) => kind !== 'list')) return undefined;
  return { ...describe(survey, key, 'tag', isList ? 'list' : 'enum'), choices };
}

function inferType({ isText }: Survey, key: SurveyedKey): string {
  if (key.values.every(({ kind }) => kind === 'list')) return 'list<string>';
  const texts = key.values.map((value) => textOf(value) ?? '');
  // As numbers, `007` and `1.10` would lose digits.
  if (isText && texts.every((text) => /^(?:0|-?[1-9]\d*)$/.test(text))) return 'integer';
  if (isText && texts.every((text) => /^(?:true|false|yes|no)$/i.test(text))) return 'boolean';
  const types: readonly BuiltInName[] = ['boolean', 'integer', 'number', 'ip', 'string'];
  return types.find((type) => countFitting(key, type, false) === key.values.length) ?? 'any';
}

/**
 * Chooses the keys that name a record and give its address, for `refresh --suggest`. A wrong choice
 * sends a play to another machine, so a key needs a fitting name and values that differ between records.
 */
import { isDamagedAddress } from '../../base/text/address.js';
import { counted } from '../../base/text/counted.js';
import { isHostName } from '../../inventory/model/build-hosts.js';
import { textOf } from '../../inventory/model/read.js';
import type { Node } from '../../formats/yaml/node.js';
import { valueField } from '../../inventory/host-sources/list-records.js';
import {
  countFitting,
  listKeys,
  withoutPrefixLength,
  type Survey,
  type SurveyedKey,
} from './survey-records.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { controllerNames } from '../../base/text/ansible-names.js';

interface Choice {
  readonly key: SurveyedKey;
  readonly type: string;
  /** What the user should know about the choice. */
  readonly notes: readonly string[];
}

const machine = '(?:host|server|device|vm|machine|node|computer|instance|system)';
const nameWord = `(?:name|fqdn|(?:${machine}|asset|dns)_?name)`;
/** Maps that describe the record itself. The `name` in any other is that of a site, a role, or the like. */
const ownMap = `(?:input|meta|metadata|properties|attributes|spec|config|fields|variables|vars|${machine})`;

/** Patterns for the words of a path, the most likely first. */
const likelyNames = [
  /^(?:ec2_)?(?:tags|labels)_name$/,
  new RegExp(`^${nameWord}$`),
  new RegExp(`^${machine}$`),
  new RegExp(`^${ownMap}_${nameWord}$`),
  /^(?:inventory_hostname|record_key)$/,
  /(?:^|_)(?:host_?name|fqdn|computer_name)$/,
  /^(?:instance_)?id$/,
];
const explicitAddress = /(?:^|_)ansible_(?:ssh_)?host$/;
/** These keys may also hold host names. */
const namedAddresses = [
  explicitAddress,
  /^private_ip(?:_address)?$/,
  /^(?:input_)?(?:ip|ip_?address|address|ipv4(?:_address)?|default_ip_address|access_ip_v4)$/,
];
const likelyAddresses = [
  /network_ip$|^ipv4_addresses_1_0$/,
  /(?:^|_)(?:primary|private|internal|main|mgmt|management|ssh)_(?:ip|addr)/,
  /(?:^|_)(?:ip(?:v?[46]|s|addr\w*)?|addr(?:ess(?:es)?)?)(?:_|$)/,
];
/** Keys that describe another machine, a network, or the management card. */
const otherMachine =
  /(?:^|_)(?:(?:gateway|gw|router|next_?hop|dns|nameserver|resolver|ntp|dhcp|syslog|proxy|jump|bastion|hypervisor|esxi?|parent|peer|master|switch|uplink|balancer|lb|vip|(?:net|subnet)?mask|subnet|broadcast|bmc|ipmi|ilo|i?drac|oob)s?\d?|network(?:_address)?$)(?:_|$)/;

/** Prefers a label that names every record once, then an ID. Undefined if no key is convincing. */
export function chooseName(survey: Survey, declared: SurveyedKey | undefined): Choice | undefined {
  const ranked = declared
    ? [declared]
    : [
        ...rank(survey.keys, likelyNames).filter(
          ({ words }) => /^dns_?name$/.test(words) || !otherMachine.test(words),
        ),
        // In a list of plain values, the value is all that there is.
        ...(survey.keys.every(isPlainValue) ? survey.keys.filter(isPlainValue) : []),
      ];
  const usable = ranked.filter((key) => findNameFault(survey, key) === undefined);
  const key =
    usable[0] ??
    declared ??
    ranked.find((each) => !isShared(each) && countNames(each) * 2 >= survey.count);
  if (key === undefined) return undefined;
  const [best = key] = ranked;
  const fault = findNameFault(survey, best);
  const notes = fault
    ? [best === key ? `${fault}: fix the source` : `not ${listKeys([best])}, since ${fault}`]
    : [];
  return {
    key,
    type: countHostnames(key) === key.values.length ? 'hostname' : 'string',
    notes: [...notes, ...describeRivals(key, usable)],
  };
}

/** Also returns the keys with addresses, for a comment if none of them is convincing. */
export function chooseAddress(
  { keys }: Survey,
  declared: SurveyedKey | undefined,
): { readonly choice: Choice | undefined; readonly seen: readonly SurveyedKey[] } {
  const withIps = keys.filter(
    (key) => (countFitting(key, 'ip') + countDamaged(key)) * 2 > key.values.length,
  );
  const named = [
    ...rank(keys, namedAddresses).filter(
      (key) =>
        withIps.includes(key) ||
        (countHostnames(key) + countFitting(key, 'ip')) * 2 > key.values.length,
    ),
    ...keys.filter((key) => isPlainValue(key) && (withIps.includes(key) || holdsAddresses(key))),
  ];
  const own = withIps.filter(
    (key) =>
      !otherMachine.test(key.words) &&
      !isShared(key) &&
      !listTexts(key).some((text) => /^(?:127\.|0\.0\.0\.0$|::1?$)/.test(text)),
  );
  const distinct = own.filter((key) => new Set(listTexts(key)).size === key.values.length);
  const ranked = [
    ...named.filter((key) => !isShared(key)),
    ...rank(distinct, likelyAddresses),
    ...rank(own, likelyAddresses),
  ];
  const [only, second] = distinct.filter((key) => countFitting(key, 'ip') > 0);
  const key = declared ?? ranked[0] ?? (second === undefined ? only : undefined);
  const seen = [...new Set([...named, ...withIps])];
  if (key === undefined) return { choice: undefined, seen };
  const names = countHostnames(key);
  const invalid = key.values.length - countFitting(key, 'ip') - names;
  const notes = [
    ...(invalid > 0
      ? [`it is not an address in ${counted(invalid, 'record')}: fix the source`]
      : []),
    ...(key === (declared ?? ranked[0])
      ? []
      : ['a guess: check that it is the address of the host']),
    ...(key === declared ? [] : describeRivals(key, [...ranked, ...distinct])),
  ];
  return { choice: { key, type: names === 0 ? 'ip' : 'hostname | ip', notes }, seen };
}

/** Whether one record is rather a map from the names of hosts to their addresses. */
export function mapsNamesToAddresses({ keys }: Survey): boolean {
  const areIps = keys.every((key) => countFitting(key, 'ip') > 0);
  return (
    keys.length > 0 &&
    keys.every((key) => holdsAddresses(key) || key.values.every(hasPrefixLength)) &&
    rank(keys, namedAddresses).length === 0 &&
    (areIps || rank(keys, likelyNames).length === 0)
  );
}

function hasPrefixLength(value: Node): boolean {
  return withoutPrefixLength(textOf(value) ?? '') !== undefined;
}

function isPlainValue({ words }: SurveyedKey): boolean {
  return words === valueField;
}

/** A name without a dot may just as well be an ID or a role. */
function holdsAddresses(key: SurveyedKey): boolean {
  const dotted = key.values.filter((value) => textOf(value)?.includes('.'));
  return countFitting(key, 'ip') + countHostnames({ ...key, values: dotted }) === key.values.length;
}

function rank(keys: readonly SurveyedKey[], patterns: readonly RegExp[]): SurveyedKey[] {
  return [
    ...new Set(patterns.flatMap((pattern) => keys.filter(({ words }) => pattern.test(words)))),
  ];
}

/** Names the other keys that could serve, except those with the same values. */
function describeRivals(chosen: SurveyedKey, candidates: readonly SurveyedKey[]): string[] {
  const byValues = groupedBy([chosen, ...candidates], (key) => listTexts(key).join('\n'));
  const rivals = [...byValues.values()].slice(1).map(([first]) => first);
  return rivals.length === 0 ? [] : [`could also be ${listKeys(rivals, 5)}`];
}

function findNameFault({ count }: Survey, key: SurveyedKey): string | undefined {
  const invalid = count - countNames(key);
  if (invalid > 0) return `it is missing or not a host name in ${counted(invalid, 'record')}`;
  return new Set(listTexts(key)).size < count ? 'several records have the same one' : undefined;
}

function listTexts({ values }: SurveyedKey): string[] {
  return values.map((value) => textOf(value) ?? '');
}

function isShared(key: SurveyedKey): boolean {
  return key.values.length > 1 && new Set(listTexts(key)).size === 1;
}

function countNames(key: SurveyedKey): number {
  return listTexts(key).filter((name) => isHostName(name) && !controllerNames.has(name)).length;
}

function countDamaged(key: SurveyedKey): number {
  return listTexts(key).filter((text) => text.length > 8 && isDamagedAddress(text)).length;
}

function countHostnames(key: SurveyedKey): number {
  const values = key.values.filter((value) => !isDamagedAddress(textOf(value) ?? ''));
  return countFitting({ ...key, values }, 'hostname');
}

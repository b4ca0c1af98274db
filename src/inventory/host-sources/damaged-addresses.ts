/**
 * Reports IP addresses that a spreadsheet has taken for numbers. Such a number is an error where no
 * connection can reach the machine with it. It is a valid host name, and may be an ID.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import { isDamagedAddress, isIPv4, isNumericAddress } from '../../base/text/address.js';
import { shorten } from '../../base/text/shorten.js';
import type { Node } from '../../formats/yaml/node.js';
import { describeRecord, type HostRecord, type SourceField } from '../model/host-source.js';
import { textOf } from '../model/read.js';
import { builtIn, type Type } from '../types/type.js';
import type { RecordError } from './answer.js';
import { alternativesOf } from './field-values.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';

const repairHelp =
  'a spreadsheet may have changed it: format the column as text, and enter the address again';

/** Checks the finished value of a setting that holds an address. */
export function checkAddress(setting: string, address: string): RecordError | undefined {
  if (!isDamagedAddress(address)) return undefined;
  // ssh reads `192.000.002.001` as it is meant, but `051` as the octal number 41.
  const hasOctal = address.split('.').some((part) => part.startsWith('0') && Number(part) > 7);
  const isUsable =
    (isNumericAddress(address) && !hasOctal) ||
    (setting === 'proxy_jump' && address.split(',').every(isIPv4));
  return isUsable ? undefined : describeDamage(setting, address);
}

/** Explains a value that does not fit its field, if it is such a number. */
export function describeDamagedField(field: SourceField, value: Node): RecordError | undefined {
  const damaged = mentionsHostname(field.type) ? findDamaged(value) : undefined;
  return damaged === undefined ? undefined : describeDamage(field.name, damaged);
}

/** One warning for each field in which such a number has passed as a host name. */
export function warnOfNumericNames(
  fields: readonly SourceField[],
  records: readonly HostRecord[],
): Diagnostic[] {
  return fields.flatMap((field, index) => {
    const findIn = ({ values }: HostRecord): string | undefined =>
      values[index] && findDamaged(values[index]);
    const record = mentionsHostname(field.type) ? records.find(findIn) : undefined;
    if (record === undefined) return [];
    const message = `\`${field.name}\` is \`${shorten(findIn(record) ?? '', 60)}\` in ${describeRecord(record)}, which looks like an IP address that has become a number`;
    const finding = diagnostic('source/numeric-name', field, message, {
      related: [{ span: spanOf(record), message: 'the record' }],
      help: `${repairHelp}; if it is an ID, give the field the type \`string\``,
    });
    const isLive = record.hostSource.maxAgeMilliseconds !== undefined;
    return isLive ? finding : asLikelyMistake(finding);
  });
}

function describeDamage(name: string, text: string): RecordError {
  return {
    message: `: \`${name}\`: \`${shorten(text, 60)}\` is a number, not an IP address or a host name`,
    help: repairHelp,
  };
}

function mentionsHostname(type: Type): boolean {
  return alternativesOf(type).some((member) =>
    member.kind === 'list' ? mentionsHostname(member.item) : member === builtIn('hostname'),
  );
}

function findDamaged(node: Node): string | undefined {
  const texts = node.kind === 'list' ? node.items.map(textOf) : [textOf(node)];
  return texts.find((text) => text !== undefined && isDamagedAddress(text));
}

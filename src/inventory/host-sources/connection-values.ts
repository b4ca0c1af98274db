/** Keeps the values of a record from becoming options of ssh, or commands. */
import { checkTransport } from '../check/transport.js';
import { safeName } from '../model/safe-name.js';
import { textOf } from '../model/read.js';
import type { Node } from '../../formats/yaml/node.js';
import { shorten } from '../../base/text/shorten.js';
import type { RecordError } from './answer.js';
import { checkAddress } from './damaged-addresses.js';
import { describeValue } from './describe-mismatch.js';
import { scalarText, type CompiledText, type Fill } from './field-references.js';
import { alternativesOf } from './field-values.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';

/** What a record may insert into a setting, and the reason that a message gives. */
interface Rule {
  readonly settings: RegExp;
  readonly allowed: RegExp;
  readonly reason: string;
}

const addressSettings = /^(?:host|proxy_jump|ansible_(?:ssh_|paramiko_)?host)$/;

/** Settings are the fields of an ssh transport, and the variables that mean the same. */
const rules: readonly Rule[] = [
  {
    settings: addressSettings,
    allowed: /^(?!-)[\p{L}\p{M}\p{N}_.:@,%/[\]-]*$/u,
    reason: 'it is not a plain address',
  },
  {
    settings:
      /^(?:user|identity_file|ansible_(?:ssh_)?(?:user|private_key_file)|ansible_remote_tmp)$/,
    allowed: /^(?!-)[^\p{Cc}"'`$;&|<>(){}]*$/u,
    reason: 'it starts with `-`, or has characters that ssh or a shell would interpret',
  },
  {
    settings:
      /^(?:extra_args|ansible_\w*_(?:args|flags|exe|executable|interpreter|proxy_command))$/,
    allowed: /^(?!-)[\w.:@,/+-]+$/,
    reason: 'a record can only insert one plain word there, not an option',
  },
  {
    settings: /^(?:ansible_)?connection$/,
    allowed: /^(?!(?:.*\.)?local$)[\w.]+$/,
    reason: 'only a field whose type is an enum can give more than the name of a remote connection',
  },
];

/** Returns `text.fill` with the checks that the setting or variable `name` needs. */
export function guardSetting(name: string, text: CompiledText): Fill {
  const rule = rules.find(({ settings }) => settings.test(safeName(name)));
  // The values of an enum were written by the author.
  const untrusted = [...text.references.values()].filter(({ type }) =>
    alternativesOf(type).some(
      (member) =>
        member.kind !== 'enum' &&
        !(
          member.kind === 'built-in' && /^(?:null|ip|ipv[46]|hostname|fqdn|port)$/.test(member.name)
        ),
    ),
  );
  const isAddress = rule?.settings === addressSettings;
  if (rule === undefined || (untrusted.length === 0 && !isAddress)) return text.fill;
  return (record, errors) => {
    const count = errors.length;
    for (const { read, name: reference, span } of untrusted) {
      const value = read(record);
      const inserted = scalarText(value);
      if (value.kind === 'null' || (inserted !== undefined && rule.allowed.test(inserted)))
        continue;
      errors.push({
        message: `: \`${reference}\` is ${describeValue(value)}, which cannot be used in \`${name}\`: ${rule.reason}`,
        related: [{ span, message: 'used here' }],
      });
    }
    const value = text.fill(record, errors);
    const address = isAddress && errors.length === count ? scalarText(value) : undefined;
    const damage = address === undefined ? undefined : checkAddress(name, address);
    if (damage !== undefined) errors.push(damage);
    return value;
  };
}

/** Checks the finished value of a field of an ssh transport, which is not null. */
export function checkTransportField(key: string, value: Node): RecordError | undefined {
  if (value.kind === 'unknown') return undefined;
  const text = textOf(value);
  const fits =
    key === 'port'
      ? value.kind === 'int' && value.value >= 1 && value.value <= 65_535
      : text !== undefined && (text !== '' || key === 'extra_args');
  const related = [{ span: value, message: 'used here' }];
  if (!fits) {
    const expected = key === 'port' ? 'a port' : 'a string';
    return { message: `: \`${key}\`: expected ${expected}, got ${describeValue(value)}`, related };
  }
  if (text === undefined || (key !== 'host' && key !== 'proxy_jump')) return undefined;
  const isPlain = /^\w[\w.-]*$/.test(text);
  if (!isPlain && key === 'host' && /[[\]]/.test(text))
    return {
      message: `: \`host\`: \`${shorten(text, 60)}\` has brackets, but a record cannot give a range`,
      related,
    };
  const [fault] = isPlain ? [] : checkAsWritten(key, value);
  return fault && { message: `: ${fault.message}`, related };
}

function checkAsWritten(key: string, value: Node): Diagnostic[] {
  const span = spanOf(value);
  const transport = { type: 'ssh', fields: [{ key, value, ...span }], ...span } as const;
  return checkTransport(transport, true);
}

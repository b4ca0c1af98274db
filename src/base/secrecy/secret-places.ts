/** Decides from the keys around a value whether it is a secret. Parsed values and text both ask here. */
import type { OffsetRange } from '../source/ranges.js';
import { takesValue } from './inline-secrets.js';
import { canBeSecret, mayBePlainSecret } from './plain-secrets.js';
import type { InspectedValue } from './secrecy.js';
import { isSecretFile, secretFileLabel } from './secret-files.js';
import { classifyName, isDescription, isPrompt } from './secret-names.js';
import { findTemplateFallbacks } from './template-fallbacks.js';

/** Where a value stands. */
export interface SecretPlace {
  /** Its key, or the name that a neighbour gives it. Empty if it has neither. */
  readonly name: string;
  /** The key above it whose values are all secrets, such as `db_passwords`. */
  readonly holder?: string | undefined;
}

/** An entry of a map, or an item of a list, which has no key. `scalar` is its value, unless that has parts. */
interface Part {
  readonly key: string | undefined;
  readonly scalar: unknown;
}

export function isSecretAt({ name, holder }: SecretPlace, scalar: InspectedValue): boolean {
  return (
    mayBePlainSecret(name, scalar) ||
    (holder !== undefined && !isDescription(name) && canBeSecret(scalar))
  );
}

/** The strings that a template in this place can give, and that would be secrets if they stood there themselves. */
export function findSecretFallbacks(place: SecretPlace, template: string): readonly OffsetRange[] {
  return findTemplateFallbacks(template).filter(({ start, end }) =>
    isSecretAt(place, { kind: 'unsafe', value: template.slice(start, end) }),
  );
}

/** The place to which keys and list indexes lead. */
export function placeAt(keys: readonly (string | number)[]): SecretPlace {
  const names = keys.filter((key) => typeof key === 'string');
  const above = typeof keys.at(-1) === 'number' ? names : names.slice(0, -1);
  return { name: names.at(-1) ?? '', holder: above.find(holdsSecrets) };
}

/** The `holder` of the parts of a list or map. */
export function holderBelow({ name, holder }: SecretPlace): string | undefined {
  return holder ?? (holdsSecrets(name) ? name : undefined);
}

function holdsSecrets(key: string): boolean {
  const name = classifyName(key);
  return (
    name === 'secret' ||
    name === 'secrets' ||
    name === 'vaulted' ||
    /credentials$|snmp\w{0,40}communities$/i.test(key) ||
    (name === 'likely' && isPrompt(key))
  );
}

/** The `name` of each part of a list or map. */
export function nameParts(parts: readonly Part[]): readonly string[] {
  const label = findLabel(parts);
  const isOfSecretFile = parts.some(namesSecretFile);
  return parts.map(({ key, scalar }, index) => {
    if (key === undefined) return findFlag(parts[index - 1]?.scalar, scalar) ?? '';
    if (isOfSecretFile && isContentKey(key)) return secretFileLabel;
    return label !== undefined && isValueKey(key) ? label : key;
  });
}

function namesSecretFile({ key, scalar }: Part): boolean {
  return (key === 'dest' || key === 'path') && typeof scalar === 'string' && isSecretFile(scalar);
}

const labelKey =
  /^(?:name|key|option|variable|var|env|param|parameter|parameter_?key|setting|property|header|field)$/i;

/** Whether a neighbour can give the value of this key its name. */
export function takesLabel(key: string): boolean {
  return isValueKey(key) || isContentKey(key);
}

function isContentKey(key: string): boolean {
  return /^(?:content|line|block|replace)$/.test(key);
}

function isValueKey(key: string): boolean {
  return /^(?:value|val|parameter_?value|content|data|answer)$/i.test(key);
}

/** The name that a value has from the entry beside it, as in `{name: DB_PASSWORD, value: hunter2}`. */
function findLabel(parts: readonly Part[]): string | undefined {
  return parts
    .flatMap(({ key = '', scalar }) => {
      if (typeof scalar !== 'string') return [];
      const isLabel =
        key === 'prompt' ? isPrompt(scalar) : labelKey.test(key) && /^[\w./-]+$/.test(scalar);
      return isLabel ? scalar : [];
    })
    .find((name) => classifyName(name) !== undefined);
}

/** The name that an item has from the one before it, as in `[--password, hunter2]`. */
function findFlag(flag: unknown, item: unknown): string | undefined {
  const isArgument = typeof flag === 'string' && takesValue(flag) && !String(item).startsWith('-');
  return isArgument ? flag.replace(/^-+/, '') : undefined;
}

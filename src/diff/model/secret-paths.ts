/**
 * Tests for the variables that are secrets because of where a template writes them, whatever their own names say. In
 * `PrivateKey = {{ wg.key }}`, the *label* `PrivateKey` makes `wg.key` a secret.
 */
import type { Path } from '../../analysis/templates/convert-value.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { InspectedValue } from '../../base/secrecy/secrecy.js';
import { isBooleanWord } from '../../base/secrecy/secret-names.js';
import { findSecretFallbacks, holderBelow, isSecretAt } from '../../base/secrecy/secret-places.js';
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import type { Change } from './model.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** A variable, or a part of one, that is written after the label of a secret. */
export interface SecretPath {
  /** The name of the variable and the keys below it. `null` stands for any key or index. */
  readonly keys: ValueKeys;
  /** Such as `PrivateKey`. */
  readonly label: string;
}

/** The label of a place that has no name, such as the password in a URL. */
export const unnamedLabel = 'password';

/** Whether the scalar at a path of a variable must be hidden. `file` is where it is written. */
export type SecretTest = (path: Path, scalar: InspectedValue, file: string | undefined) => boolean;

export function anyOf(tests: readonly SecretTest[]): SecretTest {
  return (path, scalar, file) => tests.some((test) => test(path, scalar, file));
}

/**
 * Returns a test for the values at or below these paths. A value is judged as if the label were its key, so a file
 * name after `private_key =` is no secret.
 */
export function createSecretTest(secrets: readonly SecretPath[]): SecretTest {
  const distinct = firstOfEach(secrets, (secret) => JSON.stringify(secret));
  const byName = groupedBy(distinct, ({ keys }) => keys[0]);
  return (path, scalar) =>
    byName.get(String(path[0]))?.some(({ keys, label }) => {
      if (keys.length > path.length || !overlap(keys, path)) return false;
      // With the secret `wg`, the value `wg.peer.key` is judged by its own last key, `key`, as if it stood in a map
      // that has the label as its name.
      const lastKey = path.slice(keys.length).findLast((key) => typeof key === 'string');
      const place = { name: lastKey ?? label, holder: holderBelow({ name: label }) };
      const text = String(scalar.value);
      // A word such as `yes` is no secret. A template may have one as its fallback, as in `{{ pw | default("x") }}`.
      return (
        !isBooleanWord(text) &&
        (isSecretAt(place, scalar) || findSecretFallbacks(place, text).length > 0)
      );
    }) === true;
}

/**
 * Turns the `keys` of a change into a path that starts with the variable's name. The keys of a group's change have one
 * more key in front, which is skipped. Empty if only the order of keys changes.
 */
export function variablePathOf(
  { subject, reorders }: Pick<Change, 'subject' | 'reorders'>,
  keys: readonly string[],
): readonly string[] {
  return reorders === undefined ? keys.slice(subject === 'group' ? 1 : 0) : [];
}

/** Whether one path starts with the other, as `wg.key` starts with `wg`. A `null` in `left` matches any key. */
export function overlap(left: ValueKeys, right: ValueKeys | Path): boolean {
  return left.every((key, index) => key === null || key === String(right[index] ?? key));
}

/**
 * Finds the value of a play or role that certainly replaces a value of the inventory:
 *
 *     port: 8080            # group_vars/web.yml
 *     vars: {port: 80}      # a play for `web`, whose tasks therefore never see 8080
 *
 * A value that is equal, or that is built from the variable of the same name, does not count, since nothing is lost to
 * it.
 */
import { listWinners } from '../../ansible/layers/fold.js';
import type { PlayLayer } from '../../analysis/traces/values.js';
import { textAt } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { Variable } from './inventory-variables.js';
import { haveAlikeParts } from '../../analysis/playbooks/fields.js';

export interface Rival {
  readonly winner: Entry;
  /** The rule of precedence, such as "play `vars` win". */
  readonly rule: string;
}

/** The kinds of maps whose win is reported, each with its rule in the words of the message. */
const winningKinds: Readonly<Partial<Record<PlayLayer['kind'], string>>> = {
  play_vars: 'play `vars` win',
  vars_files: '`vars_files` win',
  role_vars: "a role's `vars/` win",
  role_params: 'role parameters win',
};

/**
 * `above` are the maps of variables with which a play or role overrides the inventory, lowest first. Undefined if a
 * task there sees the value of the inventory or an equal one, or may do so.
 */
export function findRival(
  above: readonly PlayLayer[],
  { name, layer, entry }: Variable,
  combines: NonNullable<Layer['combines']>,
): Rival | undefined {
  // The value of the inventory becomes a map of its own, below the maps that certainly set the name. `combines` is the
  // `hash_behaviour`: under `merge`, several maps make up the value, and that of the inventory may be among these
  // winners.
  const vars = { ...layer.vars, entries: [{ ...entry, key: name }] };
  const ofInventory: Layer = { ...layer, vars, combines };
  const setters = above.flatMap((source) => {
    const written = findEntry(source.vars, name);
    return written ? { ...source, combines, written } : [];
  });
  // A map with a `condition` only may apply.
  const certainSetters = setters.filter(({ condition }) => condition === undefined);
  const winners = listWinners([ofInventory, ...certainSetters], name).map((winner) => winner.layer);
  const topIndex = setters.findIndex((setter) => setter === winners.at(-1));
  const topWinner = setters[topIndex];
  const rule = topWinner && winningKinds[topWinner.kind];
  if (topWinner === undefined || rule === undefined || winners.includes(ofInventory))
    return undefined;
  // Nothing is lost if the winner, or a conditional map above it, reads the variable or may have the same value.
  const keepsValue = ({ written: { value } }: typeof topWinner): boolean =>
    textAt(value).split(/\W+/).includes(name) || mayBeEqual(value, entry.value);
  return setters.slice(topIndex).some(keepsValue) ? undefined : { winner: topWinner.written, rule };
}

/**
 * Compares two values. It ignores spaces in templates, the spelling of a boolean, and the difference between `5432` and
 * `'5432'`.
 */
function mayBeEqual(left: Node, right: Node | undefined): boolean {
  if (right === undefined) return false;
  if (right.kind === 'unknown' || right.kind === 'unset') return true;
  if (left.kind === 'list' || left.kind === 'map') return haveAlikeParts(left, right, mayBeEqual);
  const describe = (node: Node): string => {
    const text = 'value' in node ? String(node.value) : node.kind;
    if (/^(?:true|yes|false|no)$/i.test(text)) return String(/^[ty]/i.test(text));
    return text.includes('{{') ? text.replace(/\s+/g, '') : text;
  };
  return describe(left) === describe(right);
}

/**
 * Finds the variable that a connection plugin takes in place of the one that was asked for. The plugin
 * prefers its more specific name, wherever that is set, and even if `-e` gives the general one:
 *
 *     web1 ansible_user=deploy
 *     [all:vars]
 *     ansible_ssh_user=root    # ssh logs in as root
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../../base/data/memo.js';
import { asSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  findAliases,
  findConnection,
  isConnectionVariable,
  type PluginName,
} from '../../inventory/model/connection.js';
import type { Contribution } from '../../ansible/layers/fold.js';
import { keyOfSpan, type Play } from '../playbooks/model.js';
import { withoutUnsafeMarks } from '../templates/evaluate-value.js';
import { haveSameValue } from '../answer-model/agree.js';
import { askVariable, type Subject } from './ask-variable.js';
import type { Answer } from '../answer-model/model.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

export interface PreferredAlias {
  readonly variable: string;
  readonly plugin: PluginName;
  /** The result of its templates if that is known, and otherwise what is written. A secret is marked as one. */
  readonly value: Node;
  /** The place that sets the value. */
  readonly winner: Contribution;
  /** The first play in which the alias is taken. Undefined if the inventory alone decides that. */
  readonly play: Play | undefined;
}

/**
 * Gives the answer about a variable at one point: in the inventory, or at the start of a play. An answer has the value
 * as it is `written`, the `result` of its templates, and the `winners`, which are the places that set it.
 */
type Reader = (variable: string) => Promise<Answer | undefined>;

/**
 * The aliases that a host uses in place of `name`, each place once. An alias with the same value is left out. `subject`
 * has the inventory, that one host, and the playbooks that the user has named. If these have plays for the host, only
 * the plays are asked, and not the bare inventory.
 */
export async function findPreferredAliases(
  subject: Subject,
  name: string,
): Promise<readonly PreferredAlias[]> {
  if (!isConnectionVariable(name) || name === 'ansible_connection') return [];
  const asked = new Map<string, Promise<readonly Answer[]>>();
  const ask = (variable: string, at: 'inventory' | 'starts'): Promise<readonly Answer[]> =>
    memo(asked, `${at} ${variable}`, () =>
      askVariable(subject, [variable], {
        at,
        evaluates: true,
        readsFew: true,
        hidesPasswords: true,
      }),
    );
  const playOf = ({ places }: Answer): Play | undefined => places[0]?.play;
  // Each play of the host gives an answer about any variable, so this lists its plays.
  const plays = new Set((await ask('ansible_connection', 'starts')).map(playOf));
  const skipsInventory = subject.play.playbooks.length > 0 && plays.size > 0;
  const aliases: PreferredAlias[] = [];
  // `undefined` stands for the inventory without a play.
  for (const play of skipsInventory ? plays : [undefined, ...plays]) {
    const read: Reader = async (variable) =>
      (await ask(variable, play ? 'starts' : 'inventory')).find(
        (answer) => playOf(answer) === play,
      );
    const alias = await findAlias(name, read, play);
    if (alias !== undefined) aliases.push(alias);
  }
  return firstOfEach(aliases, ({ winner }) => keyOfSpan(winner.span));
}

/** The strongest alias of `name` that is set at one point, unless it has the same value. */
async function findAlias(
  name: string,
  read: Reader,
  play: Play | undefined,
): Promise<PreferredAlias | undefined> {
  const chosenBy =
    valueOf(await read('ansible_connection')) ?? (play && nodeAt(play.node, 'connection'));
  const pluginName = chosenBy && scalarText(chosenBy);
  // If only a run knows the plugin, nothing is known about its aliases.
  if (chosenBy !== undefined && (pluginName === undefined || holdsTemplate(pluginName)))
    return undefined;
  // `variables` has the names of each setting of the plugin. The callbacks only pass on the name that is known already.
  const { plugin, variables } = findConnection(
    () => pluginName,
    (text) => text,
  );
  // `stronger` has the names that the plugin prefers to `name`, the strongest last.
  for (const variable of findAliases(variables, name).stronger.toReversed()) {
    const answer = await read(variable);
    const value = valueOf(answer);
    const winner = answer?.winners[0];
    if (answer === undefined || value === undefined || winner === undefined) continue;
    const general = await read(name);
    const isEqual =
      general !== undefined &&
      (haveEqualText(general, answer) || refersTo(answer, name) || refersTo(general, variable));
    if (isEqual) return undefined;
    const isSecret = [variables.password, variables.key].some((names) => names?.includes(name));
    return { variable, plugin, value: isSecret ? asSensitive(value) : value, winner, play };
  }
  return undefined;
}

/** Undefined for a variable that is missing, null or omitted, since the plugin passes over these. */
function valueOf(answer: Answer | undefined): Node | undefined {
  // A result with `obstacles` is not known, so the written value takes its place.
  const value = answer?.result?.obstacles.length === 0 ? answer.result.value : answer?.written;
  // A hidden result is a null that is marked as a secret.
  const isNull = value?.kind === 'null' && !isSensitive(value);
  return value === undefined || isNull ? undefined : withoutUnsafeMarks(value);
}

function scalarText(node: Node | undefined): string | undefined {
  return node?.kind === 'string' || node?.kind === 'int' ? String(node.value) : undefined;
}

/** The plugin converts its values, so the port `22` equals the `"22"` that `-e ansible_port=22` gives. */
function haveEqualText(left: Answer, right: Answer): boolean {
  const text = scalarText(valueOf(left));
  return haveSameValue(left, right) || (text !== undefined && text === scalarText(valueOf(right)));
}

/** Whether a value only passes on another variable. They are then equal, even if they are secret or unknown. */
function refersTo({ written }: Answer, variable: string): boolean {
  return scalarText(written)?.replaceAll(' ', '') === `{{${variable}}}`;
}

/** Words the two values of a difference. A long value is cut so that the part which differs stays visible. */
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import { textWidth, truncate } from '../../base/text/columns.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Node } from '../../formats/yaml/node.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { nodeText } from '../explain/explain-text.js';
import { mapPair, type ComparedValue, type Pair, type VariableDifference } from './model.js';

/** `room` is the number of columns for each value. Equal templates are shown only by their results. */
export function valueCells({ sides, causes }: VariableDifference, room: number): Pair<string> {
  return mapPair(sides, (side, other) => {
    const { written, result } = side;
    if (written === undefined) return 'not set';
    if (result === undefined) return fit(written, findShown(other), room);
    const resultText = `→ ${result.value ? fit(result.value, findShown(other), room - 2) : '(omitted)'}`;
    if (causes !== undefined) return resultText;
    const both = `${escapeControls(wholeText(written))} ${resultText}`;
    if (textWidth(both) <= room) return both;
    return isTelling(side, other) ? resultText : fit(written, other.written, room);
  });
}

/** Whether the result of a template shows how the hosts differ, if there is no room for the template too. */
function isTelling({ result }: ComparedValue, other: ComparedValue): boolean {
  const ofOther = findShown(other);
  if (result?.value === undefined || result.obstacles.length > 0) return false;
  return (
    !holdsRedacted(result.value) && (!ofOther || wholeText(ofOther) !== wholeText(result.value))
  );
}

function findShown({ written, result }: ComparedValue): Node | undefined {
  return result ? result.value : written;
}

/** The advice would be repeated for each value. */
function wholeText(node: Node): string {
  return nodeText(withoutUnsafeMarks(node), true).replaceAll(`; ${passwordHelp}`, '');
}

function fit(node: Node, other: Node | undefined, room: number): string {
  const text = wholeText(node);
  if (textWidth(text) <= room) return escapeControls(text);
  if (other === undefined || node.kind === 'unknown') return truncate(text, room);
  const ofItems = withoutSharedItems(node, other);
  if (ofItems !== undefined) return truncate(ofItems, room);
  return truncate(withoutSharedStart(text, wholeText(other), room), room);
}

/** Such as `[…, "vim"]`. Undefined unless both are lists, and the items that one has alone tell them apart. */
function withoutSharedItems(list: Node, other: Node): string | undefined {
  if (list.kind !== 'list' || other.kind !== 'list') return undefined;
  const [lone, loneInOther] = mapPair([list.items, other.items], (items, otherItems) => {
    const shared = new Set(otherItems.filter((item) => !holdsRedacted(item)).map(wholeText));
    return items.map(wholeText).filter((text) => !shared.has(text));
  });
  if (lone.length === list.items.length || lone.length + loneInOther.length === 0) return undefined;
  return `[${['…', ...lone].join(', ')}]`;
}

/** Keeps a third of the room for what precedes the first difference. */
function withoutSharedStart(text: string, other: string, room: number): string {
  const characters = Array.from(text);
  const ofOther = Array.from(other);
  const index = characters.findIndex((character, at) => character !== ofOther[at]);
  const context = Math.floor(room / 3);
  return index > 2 * context ? `…${characters.slice(index - context).join('')}` : text;
}

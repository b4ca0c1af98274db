/**
 * Writes variables into one of Ansible's files. A value keeps its notation if that means the same to
 * Ansible. A merged one is written anew, and each of its keys brings the comment from where it was set.
 */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { mapLeaves } from '../../../ansible/ask/leaves.js';
import { notationOf, readNotation } from '../../../ansible/ask/outline/notation.js';
import { Outline } from '../../../ansible/ask/outline/outline.js';
import { variablesIn } from '../../../ansible/output/secret-variables.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import type { Span } from '../../../base/source/source.js';
import { commentsIn, type Item } from '../../../formats/inventory-text/item.js';
import type { Node } from '../../../formats/yaml/node.js';
import { plainType } from '../../../formats/yaml/read/plain-scalars.js';
import { textToYaml } from '../../../inventory/model/yaml.js';
import { isSameInOrder } from '../../../inventory/resolve/key-order.js';
import type { CommentLedger } from '../../import/write/comment-ledger.js';
import { collectionField, wordField, type OutputField } from '../../import/write/field.js';
import { valueField, type ValueWriter } from '../../import/write/values.js';
import { listTexts } from '../values.js';
import type { SourceComments } from './source-comments.js';

export interface OutputVariable {
  readonly name: string;
  readonly value: Node;
  /** Where it is written in the typed inventory. */
  readonly span: Span | undefined;
  /** The files that it has text from, besides those in which it is written. */
  readonly sources?: readonly string[];
  /** Our own comments, which follow those of the user. */
  readonly remarks?: readonly string[];
  /** Set if the file has this value several times, under this key. All but the first become aliases. */
  readonly sharedKey?: string | undefined;
}

/** Fields must be created in the order of the file, because an alias must follow its anchor. */
export class VariableWriter {
  readonly ledger: CommentLedger;
  /** The files from which text was taken. */
  readonly sources = new Set<string>();
  /** True if it has a secret from a state that is not encrypted. */
  hasPlainSecret = false;
  private readonly writer: ValueWriter;
  private readonly anchors = new Map<string, string>();
  private readonly anchorCounts = new Map<string, number>();

  constructor(private readonly comments: SourceComments) {
    this.ledger = comments.openLedger();
    const outline = new Outline([], new Set(), false);
    this.writer = { outline, comments: this.ledger, anchors: new Map() };
  }

  /** Also writes the secrets that the templates among the variables read. */
  fields(variables: readonly OutputVariable[]): OutputField[] {
    const secrets = new Map(
      variables.flatMap(({ value }) => variablesIn(value)).map(({ name, value }) => [name, value]),
    );
    return [
      ...variables,
      ...[...secrets].map(([name, value]): OutputVariable => ({ name, value, span: undefined })),
    ].map((variable) => this.field(variable));
  }

  private field(variable: OutputVariable): OutputField {
    const { name, value, span, sources = [], remarks = [], sharedKey } = variable;
    for (const path of sources) this.sources.add(path);
    const label = `${textToYaml(name)}:`;
    const alias = sharedKey === undefined ? undefined : this.anchors.get(sharedKey);
    const item = span && this.comments.itemAt(span);
    if (span !== undefined) this.sources.add(span.source.path);
    if (alias !== undefined) return wordField(label, `*${alias}`);
    const field = this.valueField(label, this.prepare(value), item, sharedKey === undefined);
    const above = [...field.above, ...remarks];
    if (sharedKey === undefined) return { ...field, above };
    const anchor = memo(this.anchors, sharedKey, () => this.nameAnchor(name));
    const { inline, prefersInline, children } = field;
    const isOneLine = inline !== undefined && (children.length === 0 || prefersInline);
    return isOneLine
      ? wordField(label, `&${anchor} ${inline}`, {
          above,
          beside: field.beside,
          below: field.below,
        })
      : { ...field, above, inline: undefined, text: ` &${anchor}${field.text}` };
  }

  /** The prefix keeps it apart from the anchors that users have written. */
  private nameAnchor(variable: string): string {
    const stem = `shared_${variable.replace(/\W/g, '_')}`;
    const count = (this.anchorCounts.get(stem) ?? 0) + 1;
    this.anchorCounts.set(stem, count);
    return count === 1 ? stem : `${stem}-${count}`;
  }

  /** Notes where the value comes from. Newer cores read `!unsafe "1"` as a number, so such text loses the tag. */
  private prepare(value: Node): Node {
    return mapLeaves(value, '', (leaf) => {
      this.sources.add(leaf.source.path);
      this.hasPlainSecret ||= leaf.kind !== 'vault' && isSensitive(leaf) && !('variables' in leaf);
      const isRetyped =
        leaf.kind === 'unsafe' &&
        !mayBecomeTemplate(leaf.value) &&
        (plainType(leaf.value.trimEnd()) !== 'string' || startsLikeDate(leaf.value));
      return isRetyped ? { ...leaf, kind: 'string' } : leaf;
    });
  }

  private valueField(
    label: string,
    value: Node,
    item: Item | undefined,
    mayHaveAnchor: boolean,
  ): OutputField {
    const isCopied = item !== undefined && (mayHaveAnchor || item.anchor === undefined);
    if (isCopied && hasNotationOf(item, value))
      return valueField(this.writer, label, value, [item]);
    const notes = this.ledger.notesOf(item ? [item] : [], 'original');
    const field = this.newField(label, value, item?.form === 'flow');
    const inner = this.ledger.take(item ? commentsIn(item) : []);
    return { ...field, ...notes, below: [...inner, ...notes.below] };
  }

  private newField(label: string, value: Node, wasOneLine: boolean): OutputField {
    if (value.kind !== 'map' || value.entries.length === 0) {
      const field = valueField(this.writer, label, value, []);
      const isShort = wasOneLine && field.children.length > 0;
      return isShort ? collectionField(label, field.children) : field;
    }
    const children = value.entries.map((entry) => {
      const item = this.comments.itemAt(entry);
      const itemOfKey = item?.key === entry.key ? item : undefined;
      return this.valueField(`${textToYaml(entry.key)}:`, entry.value, itemOfKey, true);
    });
    return collectionField(label, children, { prefersInline: wasOneLine });
  }
}

/** A date is a string in a typed inventory, but not in Ansible's files. */
function startsLikeDate(text: string): boolean {
  return /^\d{4}-\d\d?-\d/.test(text);
}

/** What the text of an item means; undefined if it may mean something else to Ansible. */
const readItem = oncePerObject((item: Item): Node | undefined => {
  const value = readNotation([notationOf(item)]);
  const hasDate = value && listTexts(value).some(startsLikeDate);
  return hasDate === true ? undefined : value;
});

function hasNotationOf(item: Item, value: Node): boolean {
  return isSameInOrder(readItem(item), value);
}

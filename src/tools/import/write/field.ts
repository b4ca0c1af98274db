/** Represents the output as a tree of keys, list items and comments, and renders it as YAML. */

/** Comment lines start with `#`; an empty string is a blank line. */
export interface Notes {
  readonly above: readonly string[];
  /** An end-of-line comment with the spaces before it, or an empty string. */
  readonly beside: string;
  readonly below: readonly string[];
}

export interface OutputField extends Notes {
  /** A key with its colon, or `-`. Empty for a field that only has comments. */
  readonly label: string;
  /** The text after the label. Continuation lines are indented relative to the label. */
  readonly text: string;
  readonly children: readonly OutputField[];
  /** The value's text for use in a flow collection; undefined if it needs lines of its own. */
  readonly inline: string | undefined;
  /** Write the children on one line if they fit. */
  readonly prefersInline: boolean;
}

const maxLineWidth = 120;

/** Creates a field. By default, it has no value or comments. */
export function createField(label: string, parts: Partial<OutputField>): OutputField {
  return {
    label,
    text: '',
    children: [],
    inline: undefined,
    prefersInline: false,
    above: [],
    beside: '',
    below: [],
    ...parts,
  };
}

/** A field whose text is also valid inside a flow collection. */
export function wordField(label: string, word: string, notes?: Notes): OutputField {
  return createField(label, { text: ` ${word}`, inline: word, ...notes });
}

/** A map or list that can be written on one line if none of its children has a comment. */
export function collectionField(
  label: string,
  children: readonly OutputField[],
  parts: Partial<OutputField> = {},
): OutputField {
  const isList = children[0]?.label === '-';
  const fits = children.every((child) => child.inline !== undefined && !hasComments(child));
  const content = children
    .map((child) => `${isList ? '' : `${child.label} `}${child.inline ?? ''}`)
    .join(', ');
  const inline = isList ? `[${content}]` : `{${content}}`;
  return createField(label, {
    children,
    inline: fits ? inline : undefined,
    prefersInline: true,
    ...parts,
  });
}

/** Whether the notes contain anything other than blank lines. */
export function hasComments({ above, beside, below }: Notes): boolean {
  return beside !== '' || above.some(Boolean) || below.some(Boolean);
}

/** The field with a blank line above it. */
export function spaced(field: OutputField): OutputField {
  return { ...field, above: ['', ...field.above] };
}

/** Whether a field with children is written on one line at this indentation. */
export function isOneLine(
  { label, text, inline, prefersInline }: OutputField,
  indent: number,
): boolean {
  return (
    prefersInline &&
    inline !== undefined &&
    indent + label.length + text.length + inline.length < maxLineWidth
  );
}

/**
 * Renders a file, with a final newline. Collapses consecutive blank lines and drops those at the
 * start of a block.
 */
export function fieldsToYaml(fields: readonly OutputField[]): string {
  return `${linesOf(fields, '').join('\n')}\n`;
}

function linesOf(fields: readonly OutputField[], indent: string): string[] {
  const lines: string[] = [];
  const addComments = (comments: readonly string[]): void => {
    for (const comment of comments) {
      if (comment !== '') lines.push(indent + comment);
      else if ((lines.at(-1) ?? '') !== '') lines.push('');
    }
  };
  for (const field of fields) {
    addComments(field.above);
    if (field.label !== '') for (const line of valueLines(field, indent)) lines.push(line);
    addComments(field.below);
  }
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

function valueLines(field: OutputField, indent: string): readonly string[] {
  const { label, text, children, beside } = field;
  const start = `${indent}${label}${text}`;
  if (isOneLine(field, indent.length)) return [`${start} ${field.inline ?? ''}${beside}`];
  if (children.length === 0) {
    const isBlockScalar = /^ +(?:[!&]\S+ +)*[|>]/.test(text);
    const commented = isBlockScalar ? start.replace(/\n|$/, (end) => beside + end) : start + beside;
    return [commented.replace(/\n(?!\n)/g, `\n${indent}`)];
  }
  const [first = '', ...rest] = linesOf(children, `${indent}  `);
  const joinsDash = label === '-' && text === '' && !first.trimStart().startsWith('#');
  // The host's comment goes on its `name` line, which never has a comment of its own.
  if (joinsDash && (beside === '' || !/[\n#]/.test(first)))
    return [`${start} ${first.trimStart()}${beside}`, ...rest];
  return [start + beside, first, ...rest];
}

/**
 * Finds the items and comments in a valid INI inventory. The root contains sections, with keys such
 * as `web:vars`. A section contains lines, and a host line contains variables.
 */
import { startOf, type Source, type Span } from '../../base/source/source.js';
import {
  commentAt,
  createItem,
  followsBlankLine,
  type Comment,
  type Item,
  type ScannedFile,
} from './item.js';

/** The hosts before the first heading are in a section `ungrouped`. */
export function scanIni(source: Source): ScannedFile {
  const root = createItem(startOf(source), { form: 'ini' });
  const targets: Item[] = [];
  const comments: Comment[] = [];
  let section = addItem(root, root, 'ungrouped');
  for (const { 0: line, index: lineStart } of source.text.matchAll(/[^\r\n]+/g)) {
    const text = line.trim();
    if (text === '') continue;
    const start = lineStart + line.indexOf(text);
    const span = { source, start, end: start + text.length };
    const heading = /^\[([^:\]\s]+(?::\w+)?)\](?=\s*(?:#|$))/.exec(text);
    let end = start;
    if (heading !== null) {
      end += heading[0].length;
      section = addItem(root, { ...span, end }, heading[1] ?? '');
      targets.push(section);
    } else if (!/^[#;]/.test(text)) {
      const item =
        section.key?.endsWith(':vars') === true
          ? scanVariable(section, span)
          : scanMember(section, span);
      targets.push(item);
      end = item.valueEnd;
    }
    const mark = source.text.slice(end, span.end).search(/[#;]/);
    if (mark >= 0) comments.push(commentAt(source.text, end + mark, lineStart));
  }
  return { root, targets, comments };
}

function addItem(parent: Item, span: Span, key: string): Item {
  const hasBlankAbove = followsBlankLine(span.source.text, span.start);
  const item = createItem(span, { key, parent, form: 'ini', column: 0, hasBlankAbove });
  parent.children.push(item);
  return item;
}

/**
 * In a `:vars` section, `#` only starts a comment after a Python literal. After other text, it is
 * part of the value.
 */
const literalBeforeComment =
  /^\s*(?:"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'|[-+]?(?:0|[1-9]\d*)(?:\.\d*)?|True|False|None|[[{(](?:"[^"]*"|'[^']*'|True|False|None|[^"'#A-Za-z])*[\]})])(?=\s*#)/;

function scanVariable(section: Item, span: Span): Item {
  const item = addAssignment(section, span);
  const literal = literalBeforeComment.exec(span.source.text.slice(item.valueStart, span.end));
  if (literal !== null) item.valueEnd = item.valueStart + literal[0].length;
  return item;
}

/** Matches a shell word. Any unquoted `#` starts a comment, and a no-break space separates nothing. */
const word = /[ \t]*((?:"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'|\\.|[^ \t"'\\#]+)+)/gy;

function scanMember(section: Item, line: Span): Item {
  const { source } = line;
  const words = [...source.text.slice(line.start, line.end).matchAll(word)].map((match) => {
    const end = line.start + match.index + match[0].length;
    return { source, start: end - (match[1] ?? '').length, end };
  });
  const [name = line, ...assignments] = words;
  const item = addItem(section, name, source.text.slice(name.start, name.end).replace(/["']/g, ''));
  for (const assignment of assignments) addAssignment(item, assignment);
  item.valueEnd = (words.at(-1) ?? line).end;
  return item;
}

function addAssignment(parent: Item, { source, start, end }: Span): Item {
  const [name = ''] = source.text.slice(start, end).split('=', 1);
  const key = name.trimEnd();
  const item = addItem(parent, { source, start, end: start + key.length }, key);
  item.valueStart = start + name.length + 1;
  item.valueEnd = end;
  return item;
}

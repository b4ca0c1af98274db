/** Our hovers and descriptions are Markdown. An editor that does not ask for that gets plain text. */
import { MarkupKind, type MarkupContent } from 'vscode-languageserver/node';

/** `formats` are those that the editor has declared, its favourite first. */
export function toMarkup(markdown: string, formats: readonly string[] = []): MarkupContent {
  const favourite = formats.find((format) => MarkupKind.is(format));
  return favourite === MarkupKind.Markdown
    ? { kind: MarkupKind.Markdown, value: markdown }
    : { kind: MarkupKind.PlainText, value: toPlainText(markdown) };
}

const codeSpan = /(?<!`)(?<fence>`+)(?!`)(?<code>.{1,1000}?)(?<!`)\k<fence>(?!`)/;
const inlineMark = new RegExp(
  String.raw`${codeSpan.source}|\\(?<escaped>[[\]<>*\\])|\*\*(?<bold>[^*\n]+)\*\*| {2}$`,
  'gm',
);

type Marked = Partial<Record<'code' | 'escaped' | 'bold', string>>;

/** Knows only the marks that we write. The text of code stays as it is. */
function toPlainText(markdown: string): string {
  return markdown
    .split(/^```\w*(?:\n|$)/m)
    .map((part, index) => (index % 2 === 1 ? part : withoutInlineMarks(part)))
    .join('')
    .trimEnd();
}

function withoutInlineMarks(text: string): string {
  return text.replace(/^\*([^*\n].*)\*$/gm, '$1').replace(inlineMark, (...match) => {
    const { code, escaped, bold } = match.at(-1) as Marked;
    return code?.replace(/^ (.*) $/, '$1') ?? escaped ?? bold ?? '';
  });
}

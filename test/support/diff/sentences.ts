/** Finds the literals of a source file that read as words for people, for the test of the architecture. */
import ts from 'typescript';

interface Literals {
  /** The strings and templates with at least two words. Each `${…}` is written as `…`. */
  readonly phrases: readonly string[];
  /** The strings in its types, such as the kinds of a union. */
  readonly kinds: readonly string[];
}

/** Leaves out the message of a `new Error`, which reports a bug, and lists of words: one that is split at once, or has lines of its own. */
export function readLiterals(code: string): Literals {
  const [phrases, kinds] = [new Array<string>(), new Array<string>()];
  const visit = (node: ts.Node): void => {
    if (isError(node) || isWordList(node)) return;
    if (ts.isLiteralTypeNode(node)) kinds.push(textOf(node.literal));
    else if (/[a-z]{2}.*\s.*[a-z]{2}/is.test(textOf(node))) phrases.push(textOf(node));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('source.ts', code, ts.ScriptTarget.Latest));
  return { phrases, kinds };
}

function textOf(node: ts.Node): string {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return '';
  return [node.head, ...node.templateSpans.map(({ literal }) => literal)]
    .map(({ text }) => text)
    .join('…');
}

function isError(node: ts.Node): boolean {
  return (
    ts.isNewExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'Error'
  );
}

function isWordList(node: ts.Node): boolean {
  if (ts.isNoSubstitutionTemplateLiteral(node)) return node.text.startsWith('\n');
  return (
    ts.isPropertyAccessExpression(node) &&
    node.name.text === 'split' &&
    ts.isStringLiteralLike(node.expression)
  );
}

/**
 * In Node.js 20, a literal that starts with a spread and adds a key, such as `{ ...span, kind }`, gets a new hidden
 * class each time that it is evaluated. All code that reads such objects then misses its caches, as js-yaml does with
 * the state that it makes for each file. A spread in the second place has no such effect, but is slower in newer
 * versions. The build therefore lets the version choose the place:
 *
 *     { ...(spreadsSecond ? null : span), ...(spreadsSecond ? span : null), kind }
 */
import { importOrExplain } from './build-files.mjs';

/** What the code from `withStableShapes` needs in its scope. */
export const shapesBanner = "const spreadsSecond = process.versions.node.startsWith('20.');";

export async function withStableShapes(code) {
  const { parseAst } = await importOrExplain('rollup/parseAst');
  const spreads = [];
  const visit = (node) => {
    if (typeof node !== 'object' || node === null) return;
    const [first, second] = node.type === 'ObjectExpression' ? node.properties : [];
    if (first?.type === 'SpreadElement' && second !== undefined) spreads.push(first);
    for (const key in node) visit(node[key]);
  };
  if (code.includes('{...')) visit(parseAst(code));
  let result = '';
  let copied = 0;
  for (const { start, end } of spreads.sort((a, b) => a.start - b.start)) {
    // A literal within the operand of another spread stays as it is.
    if (start < copied) continue;
    const operand = code.slice(start + '...'.length, end);
    result += `${code.slice(copied, start)}...spreadsSecond?null:${operand},...spreadsSecond?${operand}:null`;
    copied = end;
  }
  return result + code.slice(copied);
}

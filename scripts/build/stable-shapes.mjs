/**
 * In Node.js 20, a literal that starts with a spread and adds a key, such as `{ ...span, kind }`, gets a new hidden
 * class each time that it is evaluated. All code that reads such objects then misses its caches, as js-yaml does with
 * the state that it makes for each file. A spread in any later place has no such effect, so the build puts `...null`,
 * which adds nothing, in front.
 */
import { importOrExplain } from './build-files.mjs';

export async function withStableShapes(code) {
  const { parseAst } = await importOrExplain('rollup/parseAst');
  const starts = [];
  const visit = (node) => {
    if (typeof node !== 'object' || node === null) return;
    const [first, second] = node.type === 'ObjectExpression' ? node.properties : [];
    if (first?.type === 'SpreadElement' && second !== undefined) starts.push(first.start);
    for (const key in node) visit(node[key]);
  };
  if (code.includes('{...')) visit(parseAst(code));
  return [0, ...starts.sort((a, b) => a - b)]
    .map((start, index) => code.slice(start, starts[index]))
    .join('...null,');
}

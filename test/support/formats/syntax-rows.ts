/** Table tests for documents and their syntax trees. */
import { expect } from 'chai';
import { rootOf, treeOf } from './syntax.js';

type Row = readonly [text: string, tree: unknown];

export function check(rows: readonly Row[]): void {
  for (const [text, tree] of rows) {
    it(JSON.stringify(text), () => {
      expect(treeOf(rootOf(text))).to.deep.equal(tree);
    });
  }
}

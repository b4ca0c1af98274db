/** Table tests for documents that produce exactly one diagnostic. */
import { expect } from 'chai';
import { parse } from './syntax.js';

/** [text with the span marked, code, message, help]; the help is omitted if it does not matter. */
export type Row = readonly [text: string, code: string, message: string, help?: string];

/** Defines a test for each row, which expects exactly one diagnostic at the marked span. */
export function itReports(table: readonly Row[]): void {
  for (const [marked, code, message, help] of table) {
    it(`${code}: ${JSON.stringify(marked.length > 60 ? `${marked.slice(0, 60)}…` : marked)}`, () => {
      const start = marked.indexOf('‹');
      const end = marked.indexOf('›') - 1;
      const { value, diagnostics } = parse(marked.replace('‹', '').replace('›', ''));
      expect(diagnostics.map((diagnostic) => [diagnostic.code, diagnostic.message])).to.deep.equal([
        [code, message],
      ]);
      const [actual] = diagnostics;
      expect([actual?.span.start, actual?.span.end]).to.deep.equal([start, end]);
      expect(actual?.span.source).to.equal(value.source);
      if (help !== undefined) expect(actual?.help).to.equal(help);
    });
  }
}

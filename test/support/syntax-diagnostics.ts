/** Texts with the one diagnostic that each gives. */
import { expect } from 'chai';
import { parse } from './syntax.js';

/** [text with the span marked, code, message, help]; the help is omitted if it does not matter. */
export type Row = readonly [text: string, code: string, message: string, help?: string];

/** Each text, whose marks are around the place, gives that one diagnostic. */
export function itReports(table: readonly Row[]): void {
  for (const [marked, code, message, help] of table) {
    it(`${code}: ${JSON.stringify(marked.length > 60 ? `${marked.slice(0, 60)}…` : marked)}`, () => {
      const start = marked.indexOf('‹');
      const end = marked.indexOf('›') - 1;
      const { value, diagnostics } = parse(marked.replace('‹', '').replace('›', ''));
      expect(diagnostics.map((diagnostic) => [diagnostic.code, diagnostic.message])).to.deep.equal([
        [code, message],
      ]);
      const [found] = diagnostics;
      expect([found?.span.start, found?.span.end]).to.deep.equal([start, end]);
      expect(found?.span.source).to.equal(value.source);
      if (help !== undefined) expect(found?.help).to.equal(help);
    });
  }
}

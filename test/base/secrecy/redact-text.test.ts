/** Redaction of messages, and its cost for many secrets. */
import { expect } from 'chai';
import { forExcerpts, withoutSecrets } from '../../../src/base/diagnostics/conceal.js';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { secretRanges } from '../../../src/base/diagnostics/redact.js';
import { textRedactor } from '../../../src/base/secrecy/redact-text.js';

describe('redaction of messages', () => {
  const rows = [
    [['pass', 'password'], 'password, pass', '#, #'],
    [['abcdef', 'efgh'], 'x abcdefgh y', 'x # y'],
    [['hunter2', 'dact'], 'hunter2', '#'],
    [['a', 'abc', ''], 'a `a` `abc` `ab` ``', 'a `#` `#` `ab` ``'],
    [['a.*b'], 'axxb a.*b', 'axxb #'],
  ] as const;
  for (const [secrets, text, expected] of rows)
    it(`redacts ${secrets.join(', ')} in "${text}"`, () => {
      expect(textRedactor(new Set(secrets))(text)).to.equal(expected.replaceAll('#', '<redacted>'));
    });

  it('does not compare every diagnostic with every secret', () => {
    const count = 500;
    const source = { path: '/a', name: 'a', text: 'x\n'.repeat(count) };
    let reads = 0;
    const spans = Array.from({ length: count }, (_, line) => ({
      source,
      get start() {
        reads++;
        return 2 * line;
      },
      end: 2 * line + 1,
    }));
    const diagnostics = spans.map((span) =>
      diagnostic('syntax/reads-differently', { ...span }, 'x'),
    );
    for (const { span, message } of forExcerpts(
      withoutSecrets(diagnostics, { spans, texts: new Set() }),
    )) {
      const { start, end } = span;
      expect(message).to.include('sensitive');
      expect(secretRanges(span.source, start, end)).to.deep.equal([{ start, end }]);
    }
    expect(reads).to.be.below(20 * count);
  });
});

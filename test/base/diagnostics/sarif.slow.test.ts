/** Diagnostics for code scanning: valid SARIF, within the limits of GitHub. */
import { randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import type { Code } from '../../../src/base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { renderSarif } from '../../../src/base/diagnostics/render-sarif.js';
import { groupedBy } from '../../../src/base/data/grouped-by.js';
import { nowhere, type Source } from '../../../src/base/source/source.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { isSarif, unknown, warned } from '../../support/ci/sarif.js';

interface Sarif {
  readonly runs: readonly [
    {
      readonly tool: { readonly driver: { readonly rules: readonly { readonly id: string }[] } };
      readonly invocations?: readonly [
        {
          readonly toolExecutionNotifications: readonly [
            { readonly message: { readonly text: string } },
          ];
        },
      ];
      readonly results: readonly SarifResult[];
    },
  ];
}

interface SarifResult {
  readonly ruleId: string;
  readonly ruleIndex: number;
  readonly level: string;
  readonly message: { readonly text: string };
  readonly locations: readonly [
    {
      readonly physicalLocation: {
        readonly artifactLocation: { readonly uri: string };
        readonly region: object;
      };
    },
  ];
  readonly relatedLocations?: readonly object[];
}

function sarif(input: readonly Diagnostic[], nameOf?: (source: Source) => string): Sarif {
  const text = renderSarif(input, { version: '1.2.3', ...(nameOf && { nameOf }) });
  const document = JSON.parse(text) as Sarif;
  expect(isSarif(document), JSON.stringify(isSarif.errors)).to.equal(true);
  return document;
}

describe('renderSarif, beyond the limits of code scanning', () => {
  const many = (count: number, code: Code, message = 'm'): Diagnostic[] =>
    Array.from({ length: count }, () => diagnostic(code, unknown.span, message));

  it('keeps 25,000 results, the most severe ones, in the order given', () => {
    const input = [
      ...many(10_000, 'lint/unused-tag'),
      ...many(14_000, 'check/include-order'),
      ...many(2_000, 'check/unknown-tag'),
    ];
    const [run] = sarif(input).runs;
    expect(run.results).to.have.lengthOf(25_000);
    const counted = groupedBy(run.results, ({ level }) => level);
    expect([...counted].map(([level, results]) => [level, results.length])).to.deep.equal([
      ['note', 9_000],
      ['warning', 14_000],
      ['error', 2_000],
    ]);
    expect(run.invocations?.[0].toolExecutionNotifications[0].message.text).to.equal(
      '1000 of 26000 results are omitted, the least severe first: GitHub rejects SARIF files with more than 25000 results or 10 MB',
    );
    expect(run.tool.driver.rules.map((rule) => rule.id)).to.deep.equal([
      'lint/unused-tag',
      'check/include-order',
      'check/unknown-tag',
    ]);
  });

  it('keeps everything up to the limit, without a notification', () => {
    const [run] = sarif(many(25_000, 'check/unknown-tag')).runs;
    expect(run.results).to.have.lengthOf(25_000);
    expect(run.invocations).to.equal(undefined);
  });

  it('stays below 10 MB when compressed, regardless of the messages', () => {
    const random = (): string => randomBytes(3_000).toString('base64');
    const input = Array.from({ length: 5_000 }, () =>
      diagnostic('check/unknown-tag', unknown.span, random(), { help: random() }),
    );
    const text = renderSarif(input, { version: '1' });
    expect(gzipSync(text).length).to.be.lessThan(10_000_000);
    expect((JSON.parse(text) as Sarif).runs[0].results.length).to.be.greaterThan(500);
  });

  it('shows a hundred locations of a result, and counts the others', () => {
    const related = Array.from({ length: 1500 }, () => ({ span: unknown.span, message: 'x' }));
    const [result] = sarif([diagnostic('check/unknown-tag', unknown.span, 'm', { related })])
      .runs[0].results;
    expect(result?.relatedLocations).to.have.lengthOf(99);
    expect(result?.message.text).to.equal('m\nand 1401 more related places');
  });

  it('reports omitted results on standard error', async () => {
    const hosts = Array.from(
      { length: 25_001 },
      (_, index) => `  - {name: h${index}, tags: [nope]}\n`,
    );
    const system = memorySystem({ '/inventory.yaml': `hosts:\n${hosts.join('')}` });
    for (const command of ['validate', 'lint']) {
      const { exitCode, stderr } = await runCommandLine(system, [command, '--format', 'sarif']);
      expect(exitCode).to.equal(1);
      expect(stderr).to.match(
        /^inventory-script: 1 of 25001 results are omitted, the least severe first: .*\n$/,
      );
    }
  });
});

describe('renderSarif', () => {
  it('is valid without and with diagnostics', () => {
    expect(sarif([]).runs[0].results).to.deep.equal([]);
    const [
      {
        tool: {
          driver: { rules },
        },
        results,
      },
    ] = sarif([unknown, warned, unknown]).runs;
    expect(rules.map((rule) => rule.id)).to.deep.equal([
      'check/unknown-tag',
      'check/include-order',
    ]);
    expect(results.map((result) => [result.ruleId, result.ruleIndex, result.level])).to.deep.equal([
      ['check/unknown-tag', 0, 'error'],
      ['check/include-order', 1, 'warning'],
      ['check/unknown-tag', 0, 'error'],
    ]);
    expect(results[0]?.message.text).to.equal(
      'unknown tag `ips` in `tags` of host `😀`\nhelp: did you mean `isp`?',
    );
    expect(results[0]?.locations[0].physicalLocation).to.deep.equal({
      artifactLocation: { uri: 'inventory.yaml' },
      region: { startLine: 2, startColumn: 22, endLine: 2, endColumn: 25 },
    });
    expect(results[0]?.relatedLocations).to.have.length(1);
    expect(results[1]?.locations[0].physicalLocation.region).to.deep.equal({
      startLine: 1,
      startColumn: 1,
      endLine: 2,
      endColumn: 4,
    });
  });

  const uris: [name: string, uri: string][] = [
    ['fleet/inventory.yaml', 'fleet/inventory.yaml'],
    ['/srv/my fleet/ü.yaml', 'file:///srv/my%20fleet/%C3%BC.yaml'],
    ['a b/50%#?.yaml', 'a%20b/50%25%23%3F.yaml'],
    ['c:x/y.yaml', './c%3Ax/y.yaml'],
  ];
  for (const [name, uri] of uris) {
    it(`converts ${name} to the URI ${uri}`, () => {
      expect(
        sarif([warned], () => name).runs[0].results[0]?.locations[0].physicalLocation
          .artifactLocation.uri,
      ).to.equal(uri);
    });
  }

  it('doubles braces, and gives a location to a diagnostic without a file', () => {
    const input = diagnostic('check/unknown-tag', nowhere, 'remove `{{ x }}`', {
      related: [{ span: nowhere, message: '{0}' }],
    });
    const physicalLocation = { artifactLocation: { uri: '.' }, region: { startLine: 1 } };
    expect(sarif([input]).runs[0].results[0]).to.deep.include({
      message: { text: 'remove `{{{{ x }}}}`' },
      locations: [{ physicalLocation }],
      relatedLocations: [{ id: 1, physicalLocation, message: { text: '{{0}}' } }],
    });
  });

  it('contains no links from user text and no raw control characters', () => {
    const input = diagnostic('check/unknown-tag', warned.span, 'unknown `[x](http://y)` \u202e');
    expect(sarif([input]).runs[0].results[0]?.message.text).to.equal(
      'unknown `\\[x](http://y)` \u202e',
    );
    expect(renderSarif([input], { version: '1' })).to.include('\\u202e');
  });
});

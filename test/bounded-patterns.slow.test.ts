/** User-written regular expressions and globs finish quickly on any input, wherever they run. */
import { expect } from 'chai';
import { compileGlob } from '../src/inventory/patterns/glob.js';
import { regexMatcher } from '../src/formats/jinja/expressions.js';
import { expandGlob } from '../src/inventory/load/paths.js';
import { resolvePath } from '../src/inventory/pipeline.js';
import { composedOf, scopeMaker } from '../src/inventory/resolve/host-scope.js';
import { everything } from '../src/inventory/resolve/select.js';
import { limits, sharedWork } from '../packages/jinja/src/limits.js';
import { runCommandLine } from './support/command-line.js';
import { evaluateLine, scopeOf } from '../packages/jinja/test/engine.js';
import { memorySystem } from './support/memory-system.js';

const long = 'a'.repeat(250);

/** Asserts that an action uses at most `maxMilliseconds` of this process's time. */
function expectSoon(action: () => void, maxMilliseconds = 8_000): void {
  const before = process.cpuUsage();
  action();
  expect(process.cpuUsage(before).user / 1_000).to.be.lessThan(maxMilliseconds);
}

describe('regular expressions in Jinja', () => {
  const scope = scopeOf({ dict: [['text', 'a'.repeat(100_000)]] });
  for (const expression of [
    "text is match('(a+)+b')",
    "text is search('(?:' ~ 'a' * 100 ~ ')*b')",
    "text is search('()' * 2000 ~ 'x')",
    "text is search('(?:' ~ '^|' * 1000 ~ '\\\\b)q')",
    "text is search('(?=(a*))b|' * 100 ~ 'b')",
    "text is search('[' ~ 'b' * 4000 ~ ']')",
    "text | regex_findall('(?:a*b)?a') | length",
    "text | regex_replace('a*?b|a', 'c') | length",
    "([text] * 1000) | select('match', 'a*b') | list | length",
  ]) {
    it(`stop at a limit: ${expression}`, () => {
      expectSoon(() => {
        const outcome = evaluateLine(expression, scope);
        expect('error' in outcome && outcome.error).to.equal('limit');
      });
    });
  }
});

describe('Jinja filters', () => {
  const scope = scopeOf({
    dict: [
      ['word', 'a'.repeat(200_000)],
      ['digits', `${'1'.repeat(200_000)}!`],
    ],
  });
  for (const expression of ['word | wordwrap(5)', 'digits | float', 'digits | human_to_bytes']) {
    it(`run in linear time: ${expression}`, () => {
      expectSoon(() => evaluateLine(expression, scope));
    });
  }
});

describe('regular expressions that are slow on every host', () => {
  it('take a bounded total number of steps, and leave enough for other expressions', () => {
    const work = sharedWork();
    const budget = { steps: 0, regexSteps: 0, characters: 0, visits: 0 };
    const hosts = 10_000;
    let spent = 0;
    for (let host = 0; host < hosts; host++) {
      work.refill(budget);
      expect(budget.regexSteps).to.be.at.least(limits.regexStepsForEach);
      spent += budget.regexSteps;
      budget.regexSteps = 0;
    }
    expect(spent).to.be.at.most(
      limits.regexSteps + limits.sharedRegexSteps + hosts * limits.regexStepsForEach,
    );
  });

  it('share these steps between the hosts of an inventory', () => {
    const system = memorySystem({ '/inventory.yaml': 'hosts: [{name: gena}, {name: lanst}]\n' });
    const { resolved } = resolvePath(system, '/inventory.yaml', everything);
    const scopeOf = scopeMaker(resolved.inventory, resolved.names);
    const [first, second] = resolved.hosts.map((host) => scopeOf(host, composedOf(host)).work);
    expect(first).to.equal(second).and.to.be.an('object');
  });
});

describe('globs and regular expressions in host patterns', () => {
  it('take time in proportion to the names', () => {
    expectSoon(() => {
      expect(compileGlob(`${'*a'.repeat(60)}b`)(long)).to.equal(false);
      expect(compileGlob('*a'.repeat(60))(long)).to.equal(true);
      expect(compileGlob(`${'*[a-z]?'.repeat(40)}!`)(long)).to.equal(false);
    });
  });

  it('stop if an expression takes too long across all names', () => {
    const matches = regexMatcher('(a+)+b');
    expectSoon(() => {
      if (typeof matches !== 'function') throw new Error(matches.fault);
      for (let count = 0; count < 1_000; count++) expect(matches(long)).to.equal(undefined);
    });
  });

  it('are reported once if they take too long', async () => {
    const names = Array.from(
      { length: 200 },
      (_, number) => `- name: ${'a'.repeat(60)}-${number}\n`,
    );
    const system = memorySystem({ '/inventory.yaml': `hosts:\n${names.join('')}` });
    const { exitCode, stderr } = await runCommandLine(system, [
      ...['hosts', '--limit', '~(a+)+b', '-i', '/inventory.yaml'],
    ]);
    expect(stderr.match(/takes too long/g)).to.have.length(1);
    expect(exitCode).to.equal(1);
  });
});

describe('globs in `include`', () => {
  const files = { [`/${long}.yaml`]: '', [`/${long}b`]: '', '/b/a/b.yaml': '' };
  for (const [glob, matches] of [
    [`${'*a'.repeat(20)}b`, [`/${long}b`]],
    ['+(*a)b', [`/${long}b`]],
    ['+(*a)c', []],
    ['{*a*a,*b*}*/*a/b*.y*ml', ['/b/a/b.yaml']],
    ['!(*a*b)', [`/${long}.yaml`]],
  ] as const) {
    it(`finish quickly: ${glob}`, () => {
      expectSoon(() => {
        expect(expandGlob(memorySystem(files), '/', glob)).to.deep.equal(matches);
      });
    });
  }
});

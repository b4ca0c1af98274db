/**
 * A law: the spelling of a template decides nothing. It draws the meaning of some templates, and writes each twice, with
 * other brackets, parentheses, names of filters, delimiters and wrappers. Both must get the same guards and verdicts.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { findReads } from '../../../src/analysis/names/reads.js';
import { openInMemory } from '../../support/analysis/memory-project.js';
import { propertyRuns } from '../../support/property-runs.js';
import { nameOf, projectOf, type ReadRow } from './read-rows.js';
import { judgeAddedReads } from './verdicts.js';

/** One statement. `plain` is a read without a guard, and `else` one in the branch in which the name is unset. */
const uses = [
  'plain',
  'default',
  'mandatory',
  'select',
  'test',
  'branch',
  'else',
  'bound',
] as const;

type Use = (typeof uses)[number];
type Choose = <T>(...spellings: T[]) => T;

interface Template {
  readonly meaning: readonly Use[];
  readonly keepsBraces: boolean;
}

function chooser(numbers: readonly number[]): Choose {
  let index = 0;
  return (...spellings) => {
    const number = numbers[index++ % numbers.length] ?? 0;
    return spellings[number % spellings.length] as (typeof spellings)[number];
  };
}

/** `<<`, `>>`, `<%` and `%>` stand for the delimiters. */
function spellUse(use: Use, choose: Choose): string {
  const name = (): string => choose('NAME', '(NAME)', 'vars.NAME', 'vars["NAME"]');
  const value = (): string => name() + choose('.key', "['key']", '[ "key" ]');
  const filter = (short: string): string =>
    choose('|', ' | ', '\n  | ') + choose(short, `ansible.builtin.${short}`);
  const isSet = (): string =>
    choose(`${name()} is defined`, `not ${name()} is undefined`, `${name()} is not undefined`);
  const either = (ifSet: string, ifUnset: string): string =>
    choose(
      `<< ${ifSet} if ${isSet()} else ${ifUnset} >>`,
      `<< ${ifUnset} if not (${isSet()}) else ${ifSet} >>`,
      `<% if ${isSet()} %><< ${ifSet} >><% else %><< ${ifUnset} >><% endif %>`,
      `<%- if 'NAME' not in vars -%><< ${ifUnset} >><% else %><< ${ifSet} >><% endif %>`,
    );
  switch (use) {
    case 'plain':
      return `<< ${choose(value(), `(${value()})`, "lookup('vars', 'NAME').key")} >>`;
    case 'default':
      return `<< ${choose(
        `${name()}${filter(choose('default', 'd'))}(1)`,
        "vars.get('NAME', 1)",
        "lookup('ansible.builtin.vars', 'NAME', default=1)",
      )} >>`;
    case 'mandatory':
      return `<< ${choose(value(), `(${value()})`)}${filter('mandatory')} >>`;
    case 'select':
      return `<< [${name()}] | ${choose("select('defined')", 'reject("undefined")')} | list >>`;
    case 'test':
      return `<< ${isSet()} >>`;
    case 'branch':
      return either(value(), '1');
    case 'else':
      return either('1', value());
    case 'bound':
      return choose(
        '<% for NAME in [1] %><< NAME >><% endfor %>',
        '<% with NAME = 1 %><< NAME >><% endwith %>',
        '<% macro show(NAME) %><< NAME >><% endmacro %><< show(1) >>',
      );
  }
}

function spellRow({ meaning, keepsBraces }: Template, title: string, choose: Choose): ReadRow {
  const wrap = (text: string): string =>
    choose(text, `<% if true %>${text}<% endif %>`, `<% filter trim %>${text}<% endfilter %>`);
  const body = meaning.map((use) => wrap(spellUse(use, choose))).join('\n');
  const place = keepsBraces ? 'usual' : choose('usual', 'header', 'task');
  const options = "variable_start_string: '[[[', variable_end_string: ']]]'";
  const text = body
    .replaceAll('<%', '{%')
    .replaceAll('%>', '%}')
    .replaceAll('<<', place === 'usual' ? '{{' : '[[[')
    .replaceAll('>>', place === 'usual' ? '}}' : ']]]');
  const module = choose('template', 'ansible.builtin.template');
  return {
    title,
    verdict: 'unguarded',
    files: {
      'tasks/main.yml': `- ${module}: {src: a.j2, dest: /a, ${place === 'task' ? options : ''}}\n`,
      'templates/a.j2': `${place === 'header' ? `#jinja2:${options}\n` : ''}${text}\n`,
    },
  };
}

const choices = fc.noShrink(fc.array(fc.nat(59), { minLength: 50, maxLength: 50 }));
const template = fc.record({
  meaning: fc.array(fc.oneof(fc.constant('plain' as const), fc.constantFrom(...uses)), {
    minLength: 1,
    maxLength: 3,
  }),
  keepsBraces: fc.boolean(),
  spellings: fc.tuple(choices, choices),
});

function listGuards(row: ReadRow): readonly string[] {
  const reads = findReads(openInMemory(projectOf([row])), nameOf(0));
  return [...new Set(reads.map(({ guard }) => guard.kind))].sort();
}

const guardsOfUse: Readonly<Record<Use, readonly string[]>> = {
  plain: ['none'],
  default: ['optional'],
  mandatory: ['asked'],
  select: ['optional'],
  test: ['optional'],
  branch: ['optional'],
  else: ['none', 'optional'],
  bound: [],
};

describe('a template in another spelling', () => {
  it('has the guards of its meaning', () => {
    fc.assert(
      fc.property(template, (drawn) => {
        const { meaning, spellings } = drawn;
        const expected = [...new Set(meaning.flatMap((use) => guardsOfUse[use]))].sort();
        for (const row of spellings.map((numbers) => spellRow(drawn, '', chooser(numbers))))
          expect(listGuards(row), JSON.stringify(row.files)).to.deep.equal(expected);
      }),
      propertyRuns(200),
    );
  });

  it('gets the same verdicts from `lint` and both levels of the gate', async () => {
    const templates = fc.sample(template, 40);
    const judge = async (side: 0 | 1): ReturnType<typeof judgeAddedReads> => {
      const rows = templates.map((drawn, index) =>
        spellRow(drawn, `${index}: ${drawn.meaning.join()}`, chooser(drawn.spellings[side])),
      );
      const { lint, ...gate } = await judgeAddedReads(rows);
      // `lint` looks for slips only between the usual delimiters.
      const inBraces = rows.filter((_, index) => templates[index]?.keepsBraces);
      return { ...gate, lint: lint.filter((title) => inBraces.some((row) => row.title === title)) };
    };
    const reports = await judge(0);
    for (const titles of Object.values(reports))
      expect(titles.length).to.be.within(1, templates.length - 1);
    expect(await judge(1)).to.deep.equal(reports);
  });
});

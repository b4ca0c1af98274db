/** Expressions inside an inventory: backslashes, nulls, and the path of the inventory itself. */
import { expect } from 'chai';
import { emitList } from '../../../src/ansible/output/list.js';
import {
  conditionAt,
  evaluate,
  expressionAt,
  type Expression,
} from '../../../src/formats/jinja/expressions.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { startOf } from '../../../src/base/source/source.js';
import { runCommandLine } from '../../support/command-line.js';
import { parseInventory } from '../../support/inventory-json.js';
import { memorySystem } from '../../support/memory-system.js';

/** Parses an expression with `read` and evaluates it. */
function valueOf(text: string, read: typeof expressionAt): unknown {
  const parsed = read({ value: text, span: startOf({ path: '', name: '', text }) });
  if ('error' in parsed) return parsed.error.message;
  const expression: Expression = parsed.value;
  const result = evaluate(expression, { lookup: (name) => (name === 'm' ? 'web-01' : undefined) });
  return result.kind === 'value' ? result.value : result.kind;
}

describe('backslashes in string literals', () => {
  const table: readonly (readonly [text: string, inCompose: unknown, inCondition: unknown])[] = [
    [String.raw`'x5' | regex_replace('x(\d)', 'v\1')`, 'v5', 'v\x01'],
    [String.raw`'x5' | regex_replace('x(\\d)', 'v\\1')`, 'v5', 'v5'],
    [String.raw`'x5' | regex_replace('x(\d)', 'v\g<1>')`, 'v5', 'v5'],
    [String.raw`'x5' | regex_replace('x(\d)', 'v\\\\1')`, String.raw`v\1`, String.raw`v\1`],
    [String.raw`'ab' | regex_replace("(a)(b)", "\2\1")`, 'ba', '\x02\x01'],
    [String.raw`m | regex_search('(\w+)-(\d+)', '\2') | first`, '01', 'error'],
    [String.raw`'aa' is match('(a)\1$')`, true, false],
    [String.raw`['aa', 'ab'] | select('match', '(.)\1') | length`, 1n, 0n],
    [String.raw`'\1' ~ '\8' | length`, '\\12', '\x012'],
    [String.raw`'\12'`, '\\12', '\n'],
    [String.raw`'\\\1'`, String.raw`\\1`, '\\\x01'],
    [String.raw`'\x41\n\\n'`, 'A\n\\n', 'A\n\\n'],
    [String.raw`r'\1'`, 'unexpected a string', 'unexpected a string'],
  ];
  for (const [text, inCompose, inCondition] of table) {
    it(`have the expected meaning in \`compose\`, keys and conditions: ${text}`, () => {
      expect(valueOf(text, expressionAt)).to.deep.equal(inCompose);
      expect(valueOf(text, conditionAt)).to.deep.equal(inCondition);
    });
  }
});

const inventory = `
vars: {m: {o: ~, deep: {q: ~}}, pairs: [[a, 1], [b, ~]]}
hosts: [{name: web1}, {name: web2, vars: {m: {o: set}}}]
ansible:
  compose:
    given: nope | default(none)
    choice: "'y' if m.o else 'n'"
    same: "m.o == m['o']"
    joined: "'a' ~ ('b' if m.o)"
    pairs_of: "pairs | items2dict(key_name=0, value_name=1)"
    longest: "[1, none] | zip_longest([1, 2, 3], fillvalue='f') | list"
    folder: inventory_dir
    file: inventory_file
  groups: {nulls: m.o is none, defined: m.o is defined}
  keyed_groups: [{prefix: k, key: m.o, default_value: none}]
`;

describe('expressions in an inventory', () => {
  const system = memorySystem({ '/srv/site/inventory.yaml': inventory });
  const { resolved, diagnostics } = resolvePath(system, '/srv/site/inventory.yaml');
  const { groups, hostvars } = parseInventory([...emitList(resolved, false)].join(''));

  it('read null with a dot in the same way as with brackets', () => {
    expect(diagnostics).to.deep.equal([]);
    expect(hostvars.web1)
      .to.include({ choice: 'n', same: true })
      .and.to.have.property('given', null);
    expect(hostvars.web2).to.include({ choice: 'y', same: true });
    expect(groups.nulls?.hosts).to.deep.equal(['web1']);
    expect(groups.defined?.hosts).to.deep.equal(['web1', 'web2']);
    expect(groups.k_none?.hosts).to.deep.equal(['web1']);
    expect(groups.k_set?.hosts).to.deep.equal(['web2']);
  });

  it('keep nulls in lists that filters return', () => {
    const [one, two, three] = ['1', '2', '3'].map((number) => ({ number }));
    expect(hostvars.web1?.pairs_of).to.deep.equal({ a: one, b: null });
    expect(hostvars.web1?.longest).to.deep.equal([
      [one, one],
      [null, two],
      ['f', three],
    ]);
  });

  it('join an empty string if an inline `if` without `else` is false', () => {
    expect([hostvars.web1?.joined, hostvars.web2?.joined]).to.deep.equal(['a', 'ab']);
  });

  it('can read the file and folder of the inventory', () => {
    expect(hostvars.web1).to.include({
      folder: '/srv/site',
      file: '/srv/site/inventory.yaml',
    });
  });

  it('select hosts by null', async () => {
    const chosen = async (condition: string): Promise<string> => {
      const args = ['-i', '/srv/site/inventory.yaml', 'hosts', '--where', condition];
      return (await runCommandLine(system, args)).stdout.trim();
    };
    expect(await chosen('m.o is none')).to.equal('web1');
    expect(await chosen('m.deep.q is none and m.o is not none')).to.equal('web2');
    expect(await chosen("inventory_dir == '/srv/site' and m.o is none")).to.equal('web1');
  });
});

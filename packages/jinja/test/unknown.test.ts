/** Expressions over values that are unknown or encrypted. */
import { expect } from 'chai';
import { evaluate, parseExpression, type EvalResult } from '../src/jinja.js';
import type { Scope } from '../src/session.js';
import { list, trusted, type Raw } from '../src/values.js';

describe('jinja: unknown and encrypted values', () => {
  const unknown: Raw = { kind: 'unknown', reason: 'the state of `network` does not exist' };
  const vault: Raw = { kind: 'vault', ciphertext: '$ANSIBLE_VAULT;1.1;AES256\n00' };
  const variables = new Map<string, Raw>([
    ['u', unknown],
    ['v', vault],
    ['n', 1n],
    ['l', list([1n, unknown])],
    ['t', trusted('{{ u }}-x')],
  ]);
  const scope: Scope = { lookup: (name) => variables.get(name) };
  const evaluateSource = (text: string): EvalResult => {
    const parsed = parseExpression(text);
    if ('error' in parsed) throw new Error(parsed.error.message);
    return evaluate(parsed.expression, scope);
  };

  for (const text of [
    'u',
    'u.a',
    'u | default(1)',
    'u is defined',
    'u + 1',
    'n == 1 and u',
    '[u]',
    'l',
    'l[1]',
    'l | length',
    '1 if u else 2',
    't',
    't | upper',
  ]) {
    const expected = text === 'l | length' ? 'value' : 'unknown';
    it(`${text} is ${expected}`, () => {
      expect(evaluateSource(text).kind).to.equal(expected);
    });
  }
  for (const text of [
    'n',
    'l[0]',
    'n == 2 and u',
    'n == 1 or u',
    '2 if n == 1 else u',
    'zz | default(3)',
  ]) {
    it(`${text} is known`, () => {
      expect(evaluateSource(text).kind).to.equal('value');
    });
  }
  for (const text of [
    'v',
    'v | default(1)',
    '[v]',
    '{"a": v}',
    'v if n else 1',
    'v is defined',
    'v is vault_encrypted',
  ]) {
    it(`${text} passes on the encrypted value`, () => {
      expect(evaluateSource(text).kind).to.equal('value');
    });
  }
  for (const text of [
    'v | upper',
    'v ~ "x"',
    'v == "x"',
    'v[0]',
    'v.a',
    '"a" in v',
    'v | length',
    'v is match("x")',
    '[v] | join',
    'v and 1',
    'v | to_json',
    'v | b64encode',
  ]) {
    it(`${text} is an error with a reason`, () => {
      const result = evaluateSource(text);
      expect(result.kind === 'error' ? result.error.message : result.kind).to.equal(
        'expressions cannot read a value that is encrypted with ansible-vault',
      );
    });
  }
});

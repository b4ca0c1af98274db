/** The quick comparison with Ansible's values may say no to equal ones, but never yes to different ones. */
import { expect } from 'chai';
import { certainlyAgrees } from '../../../src/ansible/ordinary/plain-agreement.js';
import { parseAnsibleYaml } from '../../../src/formats/yaml/read/ansible-yaml.js';
import type { Layer } from '../../../src/inventory/resolve/layer.js';

function toLayer(text: string): Layer {
  const root = parseAnsibleYaml({ path: '/a.yml', name: 'a.yml', text });
  if (!root.ok || root.value.kind !== 'map') throw new Error(`not a map: ${text}`);
  return { kind: 'group', name: 'web', order: undefined, vars: root.value, combines: 'replace' };
}

const rows: readonly (readonly [layers: readonly string[], json: string, agrees: boolean])[] = [
  [['a: 1', 'a: [x, 1.5, ~, {b: true}]'], '{"a": ["x", 1.5, null, {"b": true}]}', true],
  [['a: 1', 'a: 2'], '{"a": 1}', false],
  [['a: 1'], '{"a": 1, "b": 2}', false],
  [['{a: 1, b: 2}'], '{"a": 1}', false],
  [['a: {b: 1}'], '{"a": {"b": 1, "c": 2}}', false],
  [['a: 1'], '{"a": "1"}', false],
  [['a: 1'], '{"a": 1.0}', false],
  [['a: 1.0'], '{"a": 1}', false],
  [['a: 9007199254740992'], '{"a": 9007199254740993}', false],
  [['a: ~'], '{"a": NaN}', false],
  [['a: {__ansible_unsafe: x}'], '{"a": {"__ansible_unsafe": "x"}}', false],
];

describe('the quick comparison with the values of Ansible', () => {
  for (const [texts, json, agrees] of rows)
    it(`${agrees ? 'confirms' : 'does not confirm'} ${json} for ${texts.join(' below ')}`, () => {
      expect(certainlyAgrees(texts.map(toLayer), json)).to.equal(agrees);
    });
});

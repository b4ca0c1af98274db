/** What the templates in a name or a condition give before a run. */
import { expect } from 'chai';
import { undecidedAt } from '../../../src/analysis/playbooks/nodes.js';
import { resolveOne } from '../../../src/analysis/playbooks/resolve-name.js';
import { knownValue, nodeOf } from '../../../src/analysis/playbooks/value.js';
import { createTemplateRunner } from '../../../src/analysis/playbooks/variables.js';
import { readController } from '../../../src/analysis/templates/controller.js';
import { readPlaySettings } from '../../../src/ansible/vars-files/play-settings.js';
import { nodeAt } from '../../../src/formats/yaml/look-up.js';
import { memorySystem } from '../../support/memory-system.js';
import { rootOf } from '../../support/formats/syntax.js';

const vars = rootOf(`
count: "{{ 1 }}"
app: {name: web, other: "{{ unset }}"}
raw: !unsafe "{{ a }}"
word: !vault "$ANSIBLE_VAULT;1.1;AES256\\n6162\\n"
condition: count == 1
`);
const valueOf = (name: string) => nodeAt(vars, name) ?? undecidedAt(vars);

function variablesOf(coreVersion = '2.19.0') {
  const system = memorySystem({});
  return createTemplateRunner(() =>
    readController(system, { ...readPlaySettings(system, []), coreVersion }),
  ).open({ read: (name) => knownValue(nodeAt(vars, name)), readMagic: () => undefined });
}

describe('before a run,', () => {
  it('a condition is open if an old core gives text for a number in it', () => {
    const decide = (version: string) => variablesOf(version).decide(valueOf('condition'));
    expect(['2.14.18', '2.19.0'].map(decide)).to.deep.equal(['may', 'yes']);
  });

  it('a name is known although another key of its map fails on an old core', () => {
    expect(resolveOne(variablesOf('2.14.18'), '{{ app.name }}.yml', vars)).to.deep.equal({
      text: 'web.yml',
      reach: 'known',
    });
  });

  it('a name is open if its result has braces again', () => {
    expect(resolveOne(variablesOf(), '{{ raw | trim }}.yml', vars).reach).to.equal('open');
  });

  it('a value without templates stays as it is, unless a run decides it', () => {
    expect(nodeOf(variablesOf().evaluate(valueOf('word')))).to.equal(valueOf('word'));
    expect(variablesOf().evaluate(undecidedAt(vars)).kind).to.equal('unknown');
  });
});

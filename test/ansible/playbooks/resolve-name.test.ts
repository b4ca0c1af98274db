/** What the templates in a name or a condition give before a run. */
import { expect } from 'chai';
import {
  createResolver,
  undecided,
  type NameScope,
} from '../../../src/ansible/playbooks/resolve-name.js';
import { readController } from '../../../src/ansible/templates/controller.js';
import { readPlaySettings } from '../../../src/ansible/vars-files/play-settings.js';
import { nodeAt } from '../../../src/formats/yaml/look-up.js';
import { memorySystem } from '../../support/memory-system.js';
import { rootOf } from '../../support/syntax.js';

const vars = rootOf(`
count: "{{ 1 }}"
app: {name: web, other: "{{ unset }}"}
raw: !unsafe "{{ a }}"
word: !vault "$ANSIBLE_VAULT;1.1;AES256\\n6162\\n"
condition: count == 1
`);
const valueOf = (name: string) => nodeAt(vars, name) ?? undecided;
const scope: NameScope = { get: (name) => nodeAt(vars, name), getMagic: () => undefined };

function resolverFor(coreVersion: string) {
  const system = memorySystem({});
  return createResolver(() =>
    readController(system, { ...readPlaySettings(system, []), coreVersion }),
  );
}

describe('before a run,', () => {
  it('a condition is open if an old core gives text for a number in it', () => {
    const decide = (version: string) => resolverFor(version).decide(scope, valueOf('condition'));
    expect(['2.14.18', '2.19.0'].map(decide)).to.deep.equal([undefined, true]);
  });

  it('a name is known although another key of its map fails on an old core', () => {
    expect(resolverFor('2.14.18').resolve(scope, '{{ app.name }}.yml', undecided)).to.deep.equal({
      text: 'web.yml',
      reach: 'known',
    });
  });

  it('a name is open if its result has braces again', () => {
    expect(createResolver().resolve(scope, '{{ raw | trim }}.yml', undecided).reach).to.equal(
      'open',
    );
  });

  it('a value without templates stays as it is, unless a run decides it', () => {
    expect(createResolver().evaluate(scope, valueOf('word'))).to.equal(valueOf('word'));
    expect(createResolver().evaluate(scope, undecided)).to.equal(undefined);
  });
});

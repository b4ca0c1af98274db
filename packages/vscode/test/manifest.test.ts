/** Checks that the extension's snippets are valid and its settings and commands are documented. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { memorySystem } from '../../../test/support/memory-system.js';
import manifest from '../manifest.json' with { type: 'json' };
import snippets from '../snippets.json' with { type: 'json' };

describe('the extension manifest', () => {
  it('has every command and setting described in the README', () => {
    const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
    const { commands, configuration } = manifest.contributes;
    const names = [...commands.map(({ title }) => title), ...Object.keys(configuration.properties)];
    expect(names.filter((name) => !readme.includes(name))).to.deep.equal([]);
  });

  for (const [name, start] of [
    ['Inventory', ''],
    ['Inventory: host', 'hosts:\n'],
    ['Inventory: tag', 'hosts: [{name: a, tags: [base]}]\ntags:\n'],
    [
      'Inventory: service',
      'hosts: [{name: a, tags: [web]}]\ntags: {web: {order: 1, services: {nginx: {}}}}\nservices:\n',
    ],
  ] as const) {
    it(`has a valid snippet "${name}"`, () => {
      const body = withDefaults(snippets[name].body.join('\n'));
      const text = start === '' ? body : start + body.replace(/^/gm, '  ');
      const { diagnostics } = validatePath(
        memorySystem({ '/inventory.yaml': text }),
        '/inventory.yaml',
      );
      expect(diagnostics.map(({ message }) => message)).to.deep.equal([]);
    });
  }
});

/** The text of a snippet if the user accepts every placeholder and each first choice. */
function withDefaults(snippet: string): string {
  const defaults = new Map<string, string>();
  return snippet
    .replace(/\$\{(\d)[:|]([^,}]*)[^}]*\}/g, (_, stop: string, text: string) => {
      defaults.set(stop, text);
      return text;
    })
    .replace(/\$(\d)/g, (_, stop: string) => defaults.get(stop) ?? '');
}

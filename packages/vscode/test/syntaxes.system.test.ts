/** The injected grammars, with the tokenizer and the YAML grammar of VS Code. */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { findWorkbench } from '../../../scripts/tools/vscode-tools.mjs';

interface Grammar {
  tokenizeLine(
    line: string,
    state: unknown,
  ): { tokens: { startIndex: number; endIndex: number; scopes: string[] }[]; ruleStack: unknown };
}

/** YAML samples and their expected tokens, each as `text=first word of the scope`. */
const cases: Readonly<Record<string, string>> = {
  'a: "x ${net.ips[0].v4}"': 'net=entity ips=variable 0=constant v4=variable',
  'a: ${net.id}': 'net=entity id=variable',
  'a: |\n  x ${net.id}': 'net=entity id=variable',
  'a: "$${net.id}"': '$${=constant',
  'a: "${HOME} ${{ github.ref }}" # ${net.id}': '',
  'groups:\n  big: cpus > 8': '',
  'ansible:\n  groups:\n    big: cpus | int > 8 # large\n  variables: groups':
    'cpus=variable |=keyword int=support >=keyword 8=constant',
  "ansible:\n  compose: {a: \"'x' in b\", c: 'd is none'}":
    "'x'=string in=keyword b=variable d=variable is=keyword none=support",
  'ansible:\n  keyed_groups:\n  - {key: a, prefix: b}\n  - key: c\n    prefix: d':
    'a=variable c=variable',
  'ansible:\n  compose:\n    a: >-\n      b\n      or c\n    d: e':
    'b=variable or=keyword c=variable e=variable',
  'ansible:\n  groups: {a: "open\nvars:\n  b: "${net.id}"': 'open=variable net=entity id=variable',
};

describe('the grammars of the extension', () => {
  let grammar: Grammar;

  before(async function () {
    grammar = await loadYamlGrammar();
  });

  for (const [text, expected] of Object.entries(cases)) {
    it(`highlight ${JSON.stringify(text)}`, () => {
      let state: unknown = null;
      const words = `hosts:\n  - name: a\n${text}\nlast: 1`.split('\n').flatMap((line) => {
        const { tokens, ruleStack } = grammar.tokenizeLine(line, state);
        state = ruleStack;
        return tokens.flatMap(({ startIndex, endIndex, scopes }) => {
          const scope = scopes.at(-1) ?? '';
          const isListed = /^invalid|^(?!meta|punctuation).*inventory-script$/.test(scope);
          return isListed ? `${line.slice(startIndex, endIndex)}=${scope.replace(/\..*/, '')}` : [];
        });
      });
      expect(words.join(' ')).to.equal(expected);
    });
  }
});

async function loadYamlGrammar(): Promise<Grammar> {
  const { editor } = await findWorkbench();
  const require = createRequire(join(editor, 'package.json'));
  const oniguruma = require('vscode-oniguruma') as { loadWASM(bytes: Buffer): Promise<void> };
  await oniguruma.loadWASM(readFileSync(require.resolve('vscode-oniguruma/release/onig.wasm')));
  const { Registry } = require('vscode-textmate') as {
    Registry: new (options: object) => { loadGrammar(scope: string): Promise<Grammar> };
  };
  const grammars = [
    join(editor, 'extensions/yaml/syntaxes'),
    fileURLToPath(new URL('../syntaxes', import.meta.url)),
  ].flatMap((folder) =>
    readdirSync(folder).map((name) => require(join(folder, name)) as { scopeName: string }),
  );
  return await new Registry({
    onigLib: Promise.resolve(oniguruma),
    loadGrammar: (scope: string) => grammars.find(({ scopeName }) => scopeName === scope),
    getInjections: (scope: string) =>
      scope === 'source.yaml'
        ? ['inventory-script.references', 'inventory-script.expressions']
        : [],
  }).loadGrammar('source.yaml');
}

/**
 * Says whether a template may write a variable after a label that it computes, as in `{{ option }} = {{ wg }}` with
 * `option: PrivateKey`. It only reads text, so the tasks have to show whether that happens.
 */
import { wordSearcher } from '../../analysis/playbooks/word-search.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import type { Source } from '../../base/source/source.js';

/** What some code or a definition has to do with labels. */
interface Clues {
  /** True if it has the name of a secret as a value. */
  readonly hasLabel: boolean;
  /** The variables that it reads. */
  readonly names: readonly string[];
}

/** `files` may define the labels. The result judges one variable in one template. */
export function createComputedLabelTest(
  files: readonly Source[],
): (template: Source, name: string) => boolean {
  const searcher = once(() => wordSearcher(files.map(({ text }) => text)));
  const byName = new Map<string, readonly Clues[]>();
  const listDefinitions = (name: string): readonly Clues[] =>
    memo(byName, name, () =>
      searcher()
        .search(name)
        .flatMap((index) => listValues(files[index]?.text ?? '', name))
        .map(readClues),
    );
  return (template, name) => {
    const { lines, locals } = readTemplate(template);
    return lines.some((line) => {
      const names = new Set(line.names);
      const follow = ({ hasLabel, names: read }: Clues): boolean => {
        for (const other of read) names.add(other);
        return hasLabel;
      };
      // Iterating over a set includes the items that are added meanwhile.
      for (const local of names) locals.get(local)?.forEach(follow);
      if (!names.has(name)) return false;
      for (const read of names)
        if ((locals.get(read) ?? listDefinitions(read)).some(follow)) return true;
      return line.hasLabel;
    });
  };
}

/** The lines that may have both a label and a value, and the definitions of the names that `set` and `for` bind. */
const readTemplate = /* @__PURE__ */ oncePerObject(({ text }: Source) => {
  const locals = new Map<string, Clues[]>();
  for (const [, targets = '', code = ''] of text.matchAll(binding))
    for (const target of targets.match(/\w+/g) ?? [])
      memo(locals, target, () => []).push(readClues(`{{ ${code} }}`));
  const lines = text.split('\n').flatMap((line) => {
    const outputs = line.match(output) ?? [];
    const clues = readClues(outputs.join(' '));
    return outputs.length > 1 || clues.hasLabel ? clues : [];
  });
  return { lines, locals };
});

const output = /\{\{.{0,1000}?\}\}/g;
const binding = /\{%[-+]?\s*(?:set|for)\s([\w\s,()]{1,100}?)(?:=|\sin\s)([^%]{1,1000})%\}/g;

/** The texts after `NAME:` in YAML, with the lines below it, and after `NAME=` in INI. */
function listValues(text: string, name: string): readonly string[] {
  const inYaml = String.raw`^( *)${name}:(.*(?:\r?\n\1[ -].*)*)`;
  const inLine = String.raw`[{, ]${name}(:.*)|\b${name} ?(=.*)`;
  return Array.from(
    text.matchAll(new RegExp(`${inYaml}|${inLine}`, 'gm')),
    ([, , block, inFlow, inIni]) => (block === undefined ? (inFlow ?? inIni ?? '') : `:${block}`),
  );
}

/** A word that is a whole value, such as `PrivateKey` in `: PrivateKey`, or `--password` in `'--password='`. */
const plainWord = /(?<=[:=[,-] ?)([\w.-]{1,80})(?= *(?:$|[,\]}#])| +\w+=)/gm;
const quotedWord = /["']([\w.-]{1,80})[ :=]{0,3}["']/g;

function readClues(text: string): Clues {
  const plain = text.replaceAll(output, '');
  const words = [...plain.matchAll(plainWord), ...text.matchAll(quotedWord)];
  // The plugin of a lookup, as in `lookup('password', path)`, is no label.
  const isLabel = ({ 1: word = '', index, input }: RegExpExecArray): boolean =>
    classifyName(word) !== undefined && !input.slice(0, index).endsWith('lookup(');
  const code = (text.match(output) ?? []).join(' ').replaceAll(/"[^"]*"|'[^']*'|\| *[\w.]+/g, '');
  return { hasLabel: words.some(isLabel), names: code.match(/(?<![\w.])[A-Za-z_]\w*/g) ?? [] };
}

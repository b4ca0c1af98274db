/** Finds the files of a project whose text has a name, so that only these need to be parsed. */
import { basename } from 'node:path';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Project } from '../playbooks/model.js';
import { maxLength, type TextTest } from '../playbooks/project-files.js';

export interface NameIndex {
  /**
   * The files that have the name, or whose text passes `test`, or that cannot be searched. It may find
   * too many, but never too few. Documentation does not count.
   */
  list(name: string, test: TextTest): readonly string[];
}

/** Splitting all files into words takes about as long as this many searches. */
const maxSearches = 30;

const documentation = /^(?:README|LICENSE|CHANGELOG)(?:\.txt)?$|\.(?:md|rst|adoc)$/;

export const indexNames = oncePerObject((project: Project): NameIndex => {
  const paths = listProjectFiles(project).filter(
    (path) => !documentation.test(basename(path)) || /[/\\]templates[/\\]/.test(path),
  );
  const texts = paths.map((path) => {
    const source = project.files.all.read(path, maxLength);
    return source.ok && !isVaultText(source.value.text) ? source.value.text : undefined;
  });
  const select = (test: (text: string | undefined) => boolean): readonly number[] =>
    texts.flatMap((text, index) => (test(text) ? index : []));
  const byWord = once(() => {
    const indexes = new Map<string, number[]>();
    for (const [index, text] of texts.entries())
      for (const word of new Set(text?.match(/\w+/g))) memo(indexes, word, () => []).push(index);
    return indexes;
  });
  const passing = oncePerObject((test: TextTest) =>
    select((text) => text === undefined || test(text)),
  );
  let searches = 0;
  return {
    list(name, test) {
      const naming =
        /^\w+$/.test(name) && ++searches > maxSearches
          ? (byWord().get(name) ?? [])
          : select((text) => text !== undefined && hasWord(text, name));
      return [...new Set([...naming, ...passing(test)])]
        .sort((a, b) => a - b)
        .flatMap((index) => paths[index] ?? []);
    },
  };
});

function hasWord(text: string, name: string): boolean {
  for (let index = text.indexOf(name); index >= 0; index = text.indexOf(name, index + name.length))
    if (name === '' || !/\w/.test(text.charAt(index - 1) + text.charAt(index + name.length)))
      return true;
  return false;
}

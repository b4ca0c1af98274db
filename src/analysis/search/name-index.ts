/** Finds the files of a project whose text has a name, so that only these need to be parsed. */
import { basename } from 'node:path';
import { once, oncePerObject } from '../../base/data/memo.js';
import { relativePath } from '../../base/source/relative-path.js';
import { openTwins } from '../../base/text/twins.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import { listNamedFiles } from '../playbooks/loaded-files.js';
import type { Project } from '../playbooks/model.js';
import { type TextTest, isPlainText, readSource } from '../playbooks/project-files.js';
import { listFilesOfPlays } from '../playbooks/reads.js';
import { wordSearcher } from '../playbooks/word-search.js';
import type { Files } from '../../ansible/files/files.js';
import { liesIn } from '../../ansible/files/path-kind.js';

interface NameIndex {
  /** All files that it searches. */
  readonly paths: readonly string[];
  /**
   * The files that have the name, or whose text passes `test`, or that cannot be searched. It may find too many, but
   * never too few. Documentation is not searched.
   */
  list(name: string, test: TextTest): readonly string[];
  /** Every word of those files. */
  listWords(): Iterable<string>;
  /** The words that are one edit away from a name, such as `prot` for `port`. */
  listTwins(name: string): readonly string[];
}

/** For `list`, if only the files with the name are wanted. */
export const passesNone: TextTest = () => false;

const documentation = /^(?:README|LICENSE|CHANGELOG)(?:\.txt)?$|\.(?:md|rst|adoc)$/;

export const indexNames = oncePerObject((project: Project): NameIndex => {
  // The listing of the project skips hidden files such as `vars/.local.yml`, but a play may name one.
  const hiddenFiles = [
    ...listFilesOfPlays(project),
    ...listNamedFiles(project).flatMap((reference) => reference.paths),
  ].filter(
    (path) =>
      /(?:^|\/)\.[^./]/.test(relativePath(project.root, path)) && project.files.admits(path),
  );
  const paths = [...new Set([...listProjectFiles(project), ...hiddenFiles])].filter(
    (path) => !documentation.test(basename(path)) || liesIn(project, path, 'templates'),
  );
  const { all } = project.files;
  // The environments and projects of a repository mostly have the same files, so the index is cached by their paths.
  return all.keepForAll(createIndex, paths.join('\n'), () => createIndex(all, paths));
});

function createIndex(all: Files, paths: readonly string[]): NameIndex {
  // The text of a file that cannot be searched, such as an encrypted one, is undefined.
  const texts = paths.map((path) => {
    const text = readSource(all, path)?.text;
    return text !== undefined && isPlainText(text) ? text : undefined;
  });
  const { search, listWords } = wordSearcher(texts.map((text) => text ?? ''));
  const indexTwins = once(() => openTwins(listWords()));
  const listPassingIndexes = oncePerObject((test: TextTest) =>
    texts.flatMap((text, index) => (text === undefined || test(text) ? index : [])),
  );
  return {
    paths,
    listWords,
    listTwins: (name) => indexTwins()(name),
    list: (name, test) =>
      [...new Set([...search(name), ...listPassingIndexes(test)])]
        .sort((a, b) => a - b)
        .flatMap((index) => paths[index] ?? []),
  };
}

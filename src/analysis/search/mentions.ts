/**
 * Finds each place where the text of a project has a name as a whole word. Documents, comments, scripts and the jobs of
 * CI count too, since they show that somebody knows of the name or passes it with `-e`.
 */
import { join } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Project } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { wordSearcher, findWord } from '../playbooks/word-search.js';
import { indexNames, passesNone } from './name-index.js';

function readAll({ files }: Project, paths: readonly string[]): readonly Source[] {
  const targets = new Set(paths.map(files.realPath));
  return [...targets].flatMap((path) => files.readIf(path) ?? []);
}

/** Opens a search in the files that the project's index of words leaves out: documentation, and the settings of CI. */
const openUnindexedSearch = oncePerObject((project: Project) => {
  const { files, root } = project;
  const indexed = new Set(indexNames(project).paths);
  const sources = readAll(project, [
    ...listProjectFiles(project).filter((path) => !indexed.has(path)),
    ...files.listFiles(join(root, '.github')),
    ...['.gitlab-ci.yml', '.travis.yml', '.circleci/config.yml'].map((name) => join(root, name)),
  ]);
  const key = sources.map(({ path }) => path).join('\n');
  // The search is cached until a file changes.
  return files.all.keepForAll(wordSearcher, key, () => ({
    sources,
    ...wordSearcher(sources.map(({ text }) => text)),
  }));
});

/** Whether a value follows the name at a span, as in `-e port=80` or `"port": 80`. */
export function isAssigned(span: Span): boolean {
  return /^(?:=|\\?["']?:)/.test(textAfter(span));
}

const isShellScript = oncePerObject(
  ({ text }: Source) => /^#!.*sh\b/.test(text) && !isTemplated(text),
);

/** Every place that has the name as a whole word. A shell script counts only where it gives the name a value. */
export function listMentions(project: Project, name: string): readonly Span[] {
  const { sources, search } = openUnindexedSearch(project);
  return [
    // `passesNone` asks the index for no other files than those that may have the name.
    ...readAll(project, indexNames(project).list(name, passesNone)),
    // `search` gives the indexes of the sources that have the name.
    ...search(name).flatMap((index) => sources[index] ?? []),
  ].flatMap((source) =>
    findWord(source, name)
      .map((start) => ({ source, start, end: start + name.length }))
      .filter((span) => !isShellScript(source) || isAssigned(span)),
  );
}

const maxContext = 200;

export function textBefore({ source, start }: Span, length = maxContext): string {
  return source.text.slice(Math.max(0, start - length), start);
}

export function textAfter({ source, end }: Span): string {
  return source.text.slice(end, end + maxContext);
}

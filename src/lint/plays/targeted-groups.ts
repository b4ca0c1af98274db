/**
 * Finds where playbooks, roles and templates rely on a group, as in `hosts: web` or `groups.web`. The rules ask this
 * before they call a group or tag unused or empty.
 */
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { buildGroups } from '../../inventory/resolve/groups.js';
import { listGroupReads } from '../../analysis/playbooks/computed-groups.js';
import { fitsPattern } from '../../analysis/jinja/name-pattern.js';
import { stringsAt } from '../../analysis/playbooks/fields.js';
import { canCreate, listCreated, listFillers } from '../../analysis/playbooks/run-time.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { textAt, type Span } from '../../base/source/source.js';
import { regexMatcher } from '../../formats/jinja/expressions.js';
import type { Resolution } from '../../inventory/pipeline.js';
import type { ProjectRules } from '../linted.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Returns a function that finds a play that targets a group, or a task that fills or reads it. */
export function findTargets({ project, text }: VarsUse): (group: string) => Span | undefined {
  // The parts of the `hosts` of all plays: `web*` and `db` for `web*:!db`. A regular expression after `~` stays whole.
  // A part without a letter or digit, such as `*`, relies on no group in particular, and is dropped.
  const patterns = once(() =>
    project.plays.flatMap(({ node }) =>
      stringsAt(node, 'hosts')
        .flatMap((pattern) =>
          pattern.startsWith('~') ? pattern : pattern.split(/[^\p{L}\w.*?-]+/u),
        )
        .filter((part) => /[\p{L}\p{N}]/u.test(part))
        .map((part) => ({ span: node, matches: compilePart(part) })),
    ),
  );
  // Finds the lines with a read such as `groups.web`, `groups['web']` or `'web' in group_names`, and maps each word of
  // these lines to the first line that has it. Any such word is taken for the name of a group.
  const firstReads = once(() => {
    const byWord = new Map<string, Span>();
    for (const line of text.findLines(/\bgroups *[[.]|\bin +group(?:s|_names)\b/))
      for (const word of textAt(line).split(/[^\p{L}\w-]+/u)) memo(byWord, word, () => line);
    return byWord;
  });
  return (group) => {
    if (project.plays.length === 0) return undefined;
    return (
      patterns().find(({ matches }) => matches(group))?.span ??
      listCreated(project).find((task) => task.kind === 'group' && canCreate(task, group))?.span ??
      firstReads().get(group)
    );
  };
}

/**
 * Like `findTargets`, but also finds a computed name that may give the group, as in `groups[stage ~ '_web']`, and a
 * file of `group_vars` for it.
 */
export function findPossibleTargets(use: VarsUse): ProjectRules['findTarget'] {
  const findNamed = findTargets(use);
  const listReads = oncePerObject(({ loaded }: Resolution) => {
    const sources = loaded.workspace.documents.map(({ source }) => source);
    const reads = listGroupReads(use.project, sources);
    return firstOfEach(reads, ({ pattern }) => JSON.stringify(pattern));
  });
  const listFolders = oncePerObject(({ loaded }: Resolution) => {
    const { system } = use.project.files;
    const settings = readPlaySettings(system, [loaded.inventory.path]);
    return openPlayFolders(system, settings).all.filter(({ kind }) => kind === 'group_vars');
  });
  return (group, resolution) => {
    const span = findNamed(group);
    if (span !== undefined) return { span, isCertain: true };
    const read = listReads(resolution).find(({ pattern }) => fitsPattern(pattern, group));
    // A pattern lists the fixed parts of a name, so one with a single part has nothing computed.
    if (read !== undefined) return { span: read.span, isCertain: read.pattern.length === 1 };
    const [path] = listFolders(resolution).flatMap((folder) => folder.findFiles(group));
    return path === undefined
      ? undefined
      : { span: fileStart(use.project.files.system, path), isCertain: false, isFile: true };
  };
}

/** Returns a function that says whether a task may put a host into a group. */
export function findFilledGroups(use: VarsUse): ProjectRules['mayFill'] {
  const indexChildren = oncePerObject(
    ({ resolved }: Resolution) =>
      new Map(buildGroups(resolved).map(({ name, children }) => [name, children])),
  );
  return (group, resolution) =>
    listFillers(use.project, group, (name) => indexChildren(resolution).get(name)).length > 0;
}

/**
 * Returns a test for one part of a host pattern: a glob, or a regular expression after `~`. A regular expression that
 * cannot be evaluated matches every group.
 */
function compilePart(part: string): (group: string) => boolean {
  if (!part.startsWith('~')) return compileGlob(part);
  const matcher = regexMatcher(part.slice(1), 'search');
  return (group) => typeof matcher !== 'function' || matcher(group) !== false;
}

/** Decides whether a project means a name to have no visible definition, so that reading it is no mistake. */
import { basename } from 'node:path';
import { hasDefault, isTested, textAfter, textBefore } from '../../../ansible/analysis/guards.js';
import { listMentions } from '../../../ansible/analysis/mentions.js';
import { isEvaluated, isTemplate } from '../../../ansible/analysis/names/scope.js';
import { isPassed } from '../../../ansible/analysis/names/unseen-setters.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Span } from '../../../base/source/source.js';
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';

/** `formerHomes` are the files that defined the name on the old side, as `identify` gives them. */
export function isIntended(
  side: PlaySide,
  name: string,
  formerHomes: ReadonlySet<string>,
): boolean {
  const { project } = side.plays();
  const showsIntent = (mention: Span): boolean =>
    isGuarded(mention) ||
    isBoundByTemplate(mention) ||
    isAsserted(project, mention) ||
    (!formerHomes.has(side.identify(mention.source.path)) &&
      isAssignedElsewhere(side, mention, formerHomes.size > 0));
  return listMentions(project, name).some(showsIntent) || isPassed(project, name);
}

function isGuarded(mention: Span): boolean {
  return (
    isTested(mention) ||
    hasDefault(mention) ||
    /^["'] +(?:not +)?in +(?:host)?vars\b/.test(textAfter(mention))
  );
}

/** The start of a statement, up to a name that it binds. */
const binding = /\{%[-+]?\s*(?:(?:for|set)\s[\w\s,(]*|(?:import|from|macro|call|with)\b[^%]*)$/;

/** A template also sees the names of the one that includes it, and the `template_vars` of a lookup. */
function isBoundByTemplate(mention: Span): boolean {
  const before = textBefore(mention);
  const [statement] = binding.exec(before) ?? [];
  if (statement !== undefined) return !/\sin\s/.test(statement);
  return before.includes('template_vars') && /^["']?\s*[:=]/.test(textAfter(mention));
}

/** The whole task counts, because its loop has the names for `that: vars[item] is defined`. */
function isAsserted({ files }: Project, { source, start }: Span): boolean {
  if (!/\.ya?ml$/.test(source.path)) return false;
  const { root } = files.parseIf(source.path, (text) => text.includes('assert'));
  return (
    root !== undefined && listAsserts(root).some((task) => task.start <= start && start < task.end)
  );
}

const listAsserts = oncePerObject((root: Node): readonly Node[] =>
  collectFromNodes([root], (node) =>
    entriesOf(node).some(({ key }) => shortPluginName(key) === 'assert') ? [node] : [],
  ).flat(),
);

/**
 * Whether a document, script, plugin or example gives the name a value. Another environment is an example
 * too, unless this one had the name itself.
 */
function isAssignedElsewhere(side: PlaySide, mention: Span, wasDefined: boolean): boolean {
  const { project } = side.plays();
  const { path } = mention.source;
  const { kind, role } = classifyPath(project, path);
  const after = textAfter(mention);
  if (kind === 'plugins' && /^["']/.test(after)) return true;
  if (!/^["'`]?(?::| *=(?!=))/.test(after)) return false;
  if (basename(path).startsWith('argument_specs.')) return true;
  if (isTemplate(project, path) || kind === 'files') return false;
  if (/(?:^|\n)[ \t]*#[# \t-]*$/.test(textBefore(mention))) return true;
  if (isEvaluated(toNameScope(side.plays()), path) || /^(?:tasks|handlers|meta)$/.test(kind))
    return false;
  if (kind === 'group_vars' || kind === 'host_vars')
    return !wasDefined || /sample|example|dist/.test(basename(path));
  return role === undefined;
}

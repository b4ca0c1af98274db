/**
 * The type of a text that Ansible may pass to Jinja, and the functions that get such texts from a YAML value or a
 * template file. `parsed-jinja.ts` collects and parses them for the rules.
 */
import { codeOfFile, type JinjaCode } from '../../analysis/jinja/parse-code.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { Task } from '../../analysis/playbooks/tasks.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node, Entry } from '../../formats/yaml/node.js';
import type { SearchStart } from '../../analysis/playbooks/locate-files.js';
import type { TemplateOptions } from '../../formats/jinja/template-files.js';
import { failsPlay } from '../plays/reached-tasks.js';
import { isPlainText } from '../../analysis/playbooks/project-files.js';
import { isTemplate } from '../../analysis/templates/convert-value.js';

/** Where Ansible evaluates a text. */
export interface Usage {
  /** The roles and playbook folders in which Ansible looks for the templates that the text includes or looks up. */
  readonly listPlaces: () => readonly SearchStart[];
  /** Whether a play gets to the text. This may run plays, so ask only about a text with a finding. */
  readonly isReached: () => boolean;
  /** The task that has the text, or that renders its file. */
  readonly task?: Task;
}

/** The usage of a text that no play evaluates. */
export const nowhere: Usage = { listPlaces: () => [], isReached: () => false };

/** A template file, a string in YAML, or a condition. */
export interface JinjaText extends JinjaCode {
  readonly usage: Usage;
  /** The keys that lead to a value. They tell whether it is a password. */
  readonly keys?: readonly string[];
}

/** Whether a play fails if Jinja cannot evaluate the text. */
export function failsWithText(project: Project, { usage }: JinjaText): boolean {
  return usage.isReached() && (usage.task === undefined || failsPlay(project, usage.task.node));
}

/**
 * The strings with a template in the value of an entry, at any depth. Keys, `!unsafe` strings and secrets are left out.
 */
export function listValueTexts(
  { key, value }: Pick<Entry, 'key' | 'value'>,
  usage: Usage,
): readonly JinjaText[] {
  const texts: JinjaText[] = [];
  const walked = new Set<Node>();
  const walk = (node: Node, keys: readonly string[]): void => {
    if (walked.has(node)) return;
    walked.add(node);
    if (node.kind === 'list') for (const item of node.items) walk(item, keys);
    if (node.kind === 'map')
      for (const entry of node.entries) walk(entry.value, [...keys, entry.key]);
    if (isTemplate(node) && !isSensitive(node))
      texts.push({ value: node.value, span: node, form: 'value', usage, keys });
  };
  walk(value, [key]);
  return texts;
}

/** The text of a template file, unless it cannot be read. */
export function readTemplate(
  { files }: Project,
  path: string,
  options: TemplateOptions,
  usage: Usage,
): readonly JinjaText[] {
  const source = files.readIf(path, isPlainText);
  return source === undefined ? [] : [{ ...codeOfFile(source, options), usage }];
}

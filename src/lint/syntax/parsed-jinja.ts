/**
 * Collects all Jinja of a project, and parses it once for all rules that read it. That is the conditions and arguments
 * of tasks, the variables that are loaded, and the templates that a task, a service or another text names. A text that
 * several plays use may be listed several times.
 *
 * Each text has a `usage`, which says where Ansible evaluates it. The text is *reached* if some play gets to it.
 */
import { dirname } from 'node:path';
import { parseCode, noOptions } from '../../analysis/jinja/parse-code.js';
import { locate } from '../../analysis/playbooks/locate-files.js';
import { type Project } from '../../analysis/playbooks/model.js';
import { hasFixedText, toPattern } from '../../analysis/jinja/name-pattern.js';
import { pushAll } from '../../base/data/arrays.js';
import { once, memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { SyntaxCheck, TemplateOptions } from '../../formats/jinja/template-files.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { readTemplate, type JinjaText, type Usage } from './jinja-texts.js';
import { listTaskTexts } from './task-texts.js';
import { listLoadedVariables, listVariableTexts } from './variable-texts.js';
import { oncePerRun } from '../plays/caches.js';
import { indexBySpan } from '../../analysis/names/enclosing-spans.js';
import { resolveDeclared } from '../../base/source/path-from.js';

/** A text with its syntax tree, or with its syntax error. Equal texts share their `statements`. */
export interface ParsedJinja extends SyntaxCheck {
  readonly text: JinjaText;
}

export const listParsedJinja = oncePerRun((files: LintedFiles, hosts: LintedHosts | undefined) =>
  parseAll(files.project, listTexts(files, hosts)),
);

function listTexts(files: LintedFiles, hosts: LintedHosts | undefined): JinjaText[] {
  const { project } = files;
  const ofTasks = listTaskTexts(project);
  const variables = [...ofTasks.variables, ...listLoadedVariables(files, hosts)];
  // The text of a variable is reached if a reached text reads the variable, so the list refers to itself.
  const indexTexts = once(() => indexBySpan(project, texts));
  const isEvaluated = (place: Span): boolean =>
    indexTexts()(place).some(({ usage }) => usage.isReached());
  const texts: JinjaText[] = [
    ...ofTasks.texts,
    ...listVariableTexts(files, variables, isEvaluated),
    ...(hosts ? listServiceTexts(project, hosts) : []),
  ];
  return texts;
}

/** Parses the texts. The templates that a text includes or looks up are appended to `texts`, and parsed in their turn. */
function parseAll(project: Project, texts: JinjaText[]): readonly ParsedJinja[] {
  const parsed: ParsedJinja[] = [];
  // A template is read once for each set of options. It is reached if any text that names it is.
  const usagesByTemplate = new Map<string, Usage[]>();
  const addTemplate = (path: string, options: TemplateOptions, usage: Usage): void => {
    const usages = memo(usagesByTemplate, [path, ...options].join('\n'), () => []);
    // The first usage reads the template. `testAny` keeps the list, and so also sees the usages that are added later.
    if (usages.length === 0)
      pushAll(
        texts,
        readTemplate(project, path, options, { ...usage, isReached: testAny(usages) }),
      );
    usages.push(usage);
  };
  for (const text of texts) {
    const { usage, span } = text;
    const check = parseCode(text);
    parsed.push({ ...check, text });
    // The templates that the text names, as in `{% include 'head.j2' %}` and `lookup('template', 'motd.j2')`.
    for (const { name, options } of check.named) {
      // A name such as `{{ item }}.j2` would fit every template.
      if (!hasFixedText(toPattern(name.replace(/\.j2$/, '')))) continue;
      for (const place of usage.listPlaces())
        for (const path of locate({ ...place, file: span.source.path }, 'templates', name).paths)
          addTemplate(path, options, usage);
    }
  }
  return parsed;
}

/** Returns a test for whether any of the usages is reached. It ends even if templates include each other. */
function testAny(usages: readonly Usage[]): () => boolean {
  let answer: boolean | undefined;
  return () => {
    if (answer !== undefined) return answer;
    // A template that comes back to itself gets this answer, which ends the recursion.
    answer = false;
    return (answer = usages.some(({ isReached }) => isReached()));
  };
}

/** The templates of the services in a typed inventory that some host gets. */
function listServiceTexts(project: Project, { resolved }: LintedHosts): readonly JinjaText[] {
  const assigned = [...new Set(resolved.hosts.map(({ services }) => services))].flat();
  const templates = [...new Set(assigned.map(({ service }) => service))].flatMap(({ components }) =>
    serviceFiles(components).flatMap(({ config }) => config.template ?? []),
  );
  return templates.flatMap(({ file, inline, isLiteral, source }) => {
    const listPlaces: Usage['listPlaces'] = () =>
      [source.path, resolved.inventory.path].map((path) => ({
        project,
        folder: project.openFolder(dirname(path)),
        file: path,
      }));
    const usage = { listPlaces, isReached: () => true };
    if (file) return readTemplate(project, resolveDeclared(file), noOptions, usage);
    return inline && !isLiteral ? { ...inline, form: 'file', usage } : [];
  });
}

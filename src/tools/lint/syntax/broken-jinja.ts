/**
 * Finds the Jinja that cannot be parsed: in the templates that a task, service or lookup reaches, in conditions and
 * arguments, and in the variables that are loaded and read. It parses all texts first, and asks whether a play gets
 * to one only if that has an error.
 */
import { dirname } from 'node:path';
import { locate } from '../../../ansible/playbooks/locate-files.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { hasFixedText, toPattern } from '../../../ansible/playbooks/name-pattern.js';
import { isGoAt, withoutQuotedWords } from '../../../ansible/templates/syntax-errors.js';
import { pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { once, memo } from '../../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { classifyName } from '../../../base/secrecy/secret-names.js';
import { pathFrom } from '../../../base/source/path-from.js';
import type { Span } from '../../../base/source/source.js';
import { wordSpan } from '../../../base/source/word-span.js';
import { settings } from '../../../formats/ansible-config/settings.js';
import {
  checkSyntax,
  type SyntaxCheck,
  type TemplateOptions,
  type TemplateForm,
} from '../../../inventory/expr/template-files.js';
import { serviceFiles } from '../../../inventory/model/service-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isThirdParty } from '../plays/third-party.js';
import { readTemplate, noOptions, type JinjaText, type Usage } from './jinja-texts.js';
import { listTaskTexts } from './task-texts.js';
import { listLoadedVariables, listVariableTexts } from './variable-texts.js';

export function findBrokenJinja(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files.use;
  const ofTasks = listTaskTexts(project);
  const variables = [...ofTasks.variables, ...listLoadedVariables(files, hosts)];
  const byFile = once(() =>
    groupedBy(texts, ({ span }) => project.files.system.realPath(span.source.path)),
  );
  const isEvaluated = ({ source, start }: Span): boolean =>
    (byFile().get(project.files.system.realPath(source.path)) ?? []).some(
      ({ span, usage }) => span.start <= start && start < span.end && usage.isReached(),
    );
  const texts: JinjaText[] = [
    ...ofTasks.texts,
    ...listVariableTexts(files, variables, isEvaluated),
    ...(hosts ? listServiceTexts(project, hosts) : []),
  ];
  const extensions =
    project.files.all.config().get(settings.DEFAULT_JINJA2_EXTENSIONS)?.value ?? [];
  const findings = new Map<string, Foldable>();
  for (const [text, error] of checkAll(project, texts)) {
    const { source, start } = text.span;
    const key = `${project.files.system.realPath(source.path)}:${start}`;
    if (findings.has(key) || (error.isUnknownStatement && extensions.length > 0)) continue;
    if (!isThirdParty(project, source.path) && text.usage.isReached())
      findings.set(key, { diagnostic: report(text, error) });
  }
  return [...findings.values()];
}

type ParseError = NonNullable<SyntaxCheck['error']>;

/** Returns the texts that have an error. Appends the templates that texts name to `texts`, and checks them too. */
function checkAll(project: Project, texts: JinjaText[]): ReadonlyMap<JinjaText, ParseError> {
  const errors = new Map<JinjaText, ParseError>();
  const checks = new Map<string, Map<string, SyntaxCheck>>();
  const namers = new Map<string, Usage[]>();
  const follow = (path: string, options: TemplateOptions, namer: Usage): void => {
    memo(namers, [path, ...options].join('\n'), () => {
      const usages: Usage[] = [];
      pushAll(
        texts,
        readTemplate(project, path, options, { ...namer, isReached: testAny(usages) }),
      );
      return usages;
    }).push(namer);
  };
  for (const text of texts) {
    const { value, form, options, usage, span } = text;
    const ofForm = memo(checks, [form, ...options].join('\n'), () => new Map());
    const { error, named } = memo(ofForm, value, () => checkSyntax(value, form, options));
    if (error !== undefined) errors.set(text, error);
    for (const inner of named.filter(({ name }) =>
      hasFixedText(toPattern(name.replace(/\.j2$/, ''))),
    ))
      for (const place of usage.listPlaces())
        for (const path of locate({ ...place, file: span.source.path }, 'templates', inner.name)
          .paths)
          follow(path, inner.options, usage);
  }
  return errors;
}

/** Returns a test for whether any of the usages is reached. It ends even if templates include each other. */
function testAny(usages: readonly Usage[]): () => boolean {
  let answer: boolean | undefined;
  return () => {
    if (answer !== undefined) return answer;
    answer = false;
    return (answer = usages.some(({ isReached }) => isReached()));
  };
}

/** The templates of the services that some host gets. */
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
    if (file)
      return readTemplate(project, pathFrom(file.span.source, file.value), noOptions, usage);
    return inline && !isLiteral ? { ...inline, form: 'file', options: noOptions, usage } : [];
  });
}

const nouns: Readonly<Record<TemplateForm, string>> = {
  file: 'template',
  value: 'value',
  expression: 'expression',
};

function report(text: JinjaText, { message, offset }: ParseError): Diagnostic {
  const { value, form, keys = [] } = text;
  const lead = `Jinja cannot parse this ${nouns[form]}`;
  const asText =
    form === 'file'
      ? 'put it between `{% raw %}` and `{% endraw %}`'
      : 'mark the value as `!unsafe`';
  const help =
    form === 'expression' ? 'correct it' : `correct it; if this is plain text, ${asText}`;
  // The cause and its column would show a part of a password.
  if (keys.some((key) => classifyName(key)))
    return diagnostic('lint/broken-jinja', text.span, lead, { help });
  const start = Math.min(offset, value.trimEnd().length - 1);
  const span = wordSpan(text, { start, end: start + 1 });
  return isGoAt(value, start)
    ? diagnostic('lint/broken-jinja', span, `${lead}: it looks like a Go template`, {
        help: asText,
      })
    : diagnostic('lint/broken-jinja', span, `${lead}: ${withoutQuotedWords(message)}`, { help });
}

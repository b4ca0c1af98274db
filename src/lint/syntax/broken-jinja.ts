/**
 * Finds the templates, values and conditions whose Jinja cannot be parsed, such as `{{ port }`. Only a text that a play
 * gets to is reported. That question is costly, so it is asked last.
 */
import { isGoAt, withoutQuotedWords } from '../../analysis/templates/syntax-errors.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { wordSpan } from '../../base/source/word-span.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { SyntaxCheck, TemplateForm } from '../../formats/jinja/template-files.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isThirdParty } from '../plays/third-party.js';
import { checkMerge } from './damaged-templates.js';
import { failsWithText, type JinjaText } from './jinja-texts.js';
import { listParsedJinja } from './parsed-jinja.js';
import { keyOfRealSpan } from '../../analysis/playbooks/model.js';

export function findBrokenJinja(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly RuleFinding[] {
  const { project } = files;
  const extensions =
    project.files.all.config().get(settings.DEFAULT_JINJA2_EXTENSIONS)?.value ?? [];
  const findings = new Map<string, RuleFinding>();
  for (const parsed of listParsedJinja(files, hosts)) {
    const { text, error } = parsed;
    if (error === undefined) continue;
    const key = keyOfRealSpan(project, text.span);
    if (findings.has(key) || (error.isUnknownStatement && extensions.length > 0)) continue;
    if (isThirdParty(project, text.span.source.path) || !text.usage.isReached()) continue;
    // If the conflict markers of a merge are the cause, their finding replaces this one.
    const yieldsTo = checkMerge(parsed);
    const isCertainFailure = yieldsTo.length === 0 && failsWithText(project, text);
    findings.set(key, { diagnostic: report(text, error), isCertainFailure, yieldsTo });
  }
  return [...findings.values()];
}

type ParseError = NonNullable<SyntaxCheck['error']>;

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
  const isGo = isGoAt(value, start);
  const cause = isGo ? 'it looks like a Go template' : withoutQuotedWords(message);
  return diagnostic('lint/broken-jinja', span, `${lead}: ${cause}`, { help: isGo ? asText : help });
}

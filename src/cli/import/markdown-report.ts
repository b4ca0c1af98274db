/**
 * Renders the file for `import --report`: the result, omissions and decisions, for example for a
 * pull request.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { ImportResult } from '../../tools/import/import.js';
import type { Plan } from '../../tools/import/plan.js';
import { formatLocation } from '../../base/source/position.js';
import { isNowhere, type Span } from '../../base/source/source.js';
import { escapeControls } from '../../base/text/terminal.js';
import { listNextSteps } from './next-steps.js';
import type { ImportOptions } from './request.js';
import { summaryOf } from './summary.js';

/** Warnings that the "Not imported" section already lists individually. */
const omissionCodes = new Set([
  'import/unused-value',
  'import/unused-vars-file',
  'import/skipped-file',
]);

/** Renders the report, omitting empty sections. */
export function markdownReport(
  system: System,
  options: ImportOptions,
  result: ImportResult,
): string {
  const { inventory, plan, omissions, diagnostics } = result;
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  const warnings = diagnostics.filter(
    ({ severity, code }) => severity !== 'error' && !omissionCodes.has(code),
  );
  const steps = options.check ? [] : listNextSteps(system, options, result);
  return [
    `# Import of ${escapeMarkup(listOf(options.sources.concat(options.json ?? [])))}\n`,
    ...section('Result', summaryOf(options, result)),
    ...section(
      'Included files',
      [...(inventory?.included.keys() ?? [])].map((path) => `\`${path}\``),
    ),
    ...section('Errors', errors.map(diagnosticLine)),
    ...section(
      'Not imported',
      omissions.map(({ span, text }) => withLocation(span, text)),
    ),
    ...section('Decisions', plan === undefined ? [] : decisionsOf(plan)),
    ...section('To review', warnings.map(diagnosticLine)),
    ...(steps.length === 0 ? [] : [`## Next steps\n\n\`\`\`sh\n${steps.join('\n')}\n\`\`\`\n`]),
  ].join('\n');
}

function decisionsOf({ raisedTags, retained, winning, moved }: Plan): readonly string[] {
  const ungroupedVariables = moved
    .filter(({ reason }) => reason === 'ungrouped')
    .map(({ variable }) => variable);
  return [
    ...raisedTags.map(
      ({ tag, rivals, variables }) =>
        `\`${tag}\` was given a higher order so that it overrides ${listOf(variables)} of ${listOf(rivals)}`,
    ),
    ...[...retained].flatMap(([group, names]) => {
      const defaults = [...names].filter((name) => winning.get(group)?.has(name) !== true);
      return defaults.length === 0
        ? []
        : `\`${group.name}\` keeps defaults that no host uses yet: ${listOf(defaults)}`;
    }),
    ...(ungroupedVariables.length === 0
      ? []
      : [
          `the variables of \`ungrouped\` are set directly on its hosts: ${listOf(ungroupedVariables)}`,
        ]),
  ];
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0
    ? []
    : [`## ${title}\n\n${lines.map((line) => `- ${escapeMarkup(line)}\n`).join('')}`];
}

function diagnosticLine({ span, message, code }: Diagnostic): string {
  return withLocation(span, `${message} (\`${code}\`)`);
}

function withLocation(span: Span, text: string): string {
  return isNowhere(span) ? text : `\`${formatLocation(span)}\`: ${text}`;
}

function listOf(names: Iterable<string>): string {
  return [...new Set(names)].map((name) => `\`${name}\``).join(', ');
}

/** Keeps code spans, and escapes all other markup, since names come from the sources. */
function escapeMarkup(text: string): string {
  return escapeControls(text).replace(/`[^`]+`(?!`)|[\\`*_<[&]/g, (match) =>
    match.length > 1 ? match : `\\${match}`,
  );
}

/**
 * The catalogue of codes: the cause, an example and the fix for each code, and a link to the reference. The entries are in
 * `catalogue/*.yaml`; `scripts/build/catalogue.mjs` converts them to a module at build time.
 * Loads late: only editors, SARIF and `explain CODE` show what a code means.
 */
import packageJson from '../../../package.json' with { type: 'json' };
import { catalogue } from './catalogue.generated.js';
import type { CodeDescription, Example } from './code-description.js';
import { codes, type Code } from './codes.js';
import { mistakeCodes } from './lint-codes.js';

export function describeCode(code: Code): CodeDescription {
  return catalogue[code];
}

/** Returns the first sentence of the code's cause. */
export function summarizeCode(code: Code): string {
  const { cause } = catalogue[code];
  return /^.*?\.(?=\s|$)/s.exec(cause)?.[0] ?? cause;
}

/** The URL of the code's entry in the published reference. Undefined while the project's address is a placeholder. */
export function findPublishedUrl(
  code: Code,
  homepage: string = packageJson.homepage,
): string | undefined {
  return /^\w+:\/\/[^/]+\.invalid(?:\/|$)/.test(homepage)
    ? undefined
    : `${homepage}/blob/main/docs/codes.md#${anchorOfCode(code)}`;
}

/** The URL of the code's entry in the reference. If that is not published, a `data:` URL that holds the entry. */
export function urlOfCode(code: Code): string {
  return (
    findPublishedUrl(code) ??
    `data:text/plain;charset=utf-8,${encodeURIComponent(`# ${code}\n\n${markdownOfCode(code)}`)}`
  );
}

/** The anchor that GitHub gives a heading with the code as its text. */
export function anchorOfCode(code: string): string {
  return code.replaceAll('/', '');
}

/** The entry as Markdown, without a heading. */
export function markdownOfCode(code: Code): string {
  const { cause, situation, example, fix, corrected } = catalogue[code];
  const parts = [
    cause,
    ...(situation === undefined ? [] : [`**Example:** ${situation}`]),
    ...(example === undefined ? [] : markdownOfExample(example)),
    `**Fix:** ${fix}`,
    ...(corrected === undefined ? [] : markdownOfExample(corrected, example)),
  ];
  return `${parts.join('\n\n')}\n`;
}

/** Formats the files and command as code blocks. Omits a command that is the default, or unchanged from `before`. */
function markdownOfExample({ files, command }: Example, before?: Example): string[] {
  const blocks = Object.entries(files).map(([name, text]) =>
    name === 'inventory.yaml'
      ? fenced('yaml', text)
      : `\`${name}\`:\n\n${fenced(/\.ya?ml$/.test(name) ? 'yaml' : 'text', text)}`,
  );
  const isShown =
    before === undefined ? !/^(?:validate|lint)$/.test(command) : command !== before.command;
  return isShown ? [...blocks, fenced('console', `$ inventory-script ${command}\n`)] : blocks;
}

function fenced(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\`\`\``;
}

/** The severity of a code, for people. */
export function describeSeverity(code: Code): string {
  return mistakeCodes.has(code)
    ? 'warning, or error if it is a likely mistake'
    : codes[code].severity;
}

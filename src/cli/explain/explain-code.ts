/** `explain CODE`: prints the meaning of a diagnostic code, an example, and the fix. */
import {
  describeCode,
  describeSeverity,
  findPublishedUrl,
  summarizeCode,
  urlOfCode,
} from '../../base/diagnostics/catalogue.js';
import type { Example } from '../../base/diagnostics/code-description.js';
import { codes, findCode, type Code } from '../../base/diagnostics/codes.js';
import { jsonForTerminals } from '../../base/diagnostics/render-json.js';
import { suggestion } from '../../base/text/suggest.js';
import { phrasesOf, wrap } from '../../base/text/wrap.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';

const maxWidth = 100;

/** Whether a word has the form of a code. Host names cannot contain a slash. */
export function looksLikeCode(word: string): boolean {
  return /^[a-z]+\/[a-z-]*$/.test(word);
}

/** Throws a `Misuse` with the most similar code if the code does not exist. `columns` is undefined in a pipe. */
export function runExplainCode(
  word: string,
  isJson: boolean,
  columns: number | undefined,
): CommandResult {
  const code = findCode(word);
  if (code === undefined) throw new Misuse(unknownCode(word));
  const stdout = isJson ? codeJson(code) : codeText(code, columns);
  return { exitCode: 0, stdout, stderr: '', isLaidOut: true };
}

function unknownCode(word: string): string {
  const [folder = ''] = word.split('/');
  const siblings = Object.keys(codes).filter((code) => code.startsWith(`${folder}/`));
  const help = suggestion(word, Object.keys(codes)) ?? suggestion(word, siblings);
  return `unknown code \`${word}\`${help === undefined ? '' : `; ${help}`}`;
}

function codeJson(code: Code): string {
  const { severity } = codes[code];
  const summary = summarizeCode(code);
  return `${jsonForTerminals({ code, severity, summary, ...describeCode(code), url: urlOfCode(code) })}\n`;
}

function codeText(code: Code, columns: number | undefined): string {
  const width = columns === undefined ? Infinity : Math.min(columns, maxWidth);
  const paragraph = (text: string): string => wrap(phrasesOf(text), width);
  const { cause, situation, example, fix, corrected } = describeCode(code);
  const url = findPublishedUrl(code);
  const parts = [
    `${code} (${describeSeverity(code)})`,
    paragraph(cause),
    ...(situation === undefined ? [] : [paragraph(`Example: ${situation}`)]),
    ...(example === undefined ? [] : ['Example:', ...exampleLines(example)]),
    paragraph(`Fix: ${fix}`),
    ...(corrected === undefined ? [] : ['Corrected:', ...exampleLines(corrected, example)]),
    ...(url === undefined ? [] : [url]),
  ];
  return `${parts.join('\n\n')}\n`;
}

/**
 * Formats each file under its name, followed by the command unless the previous example has the
 * same one.
 */
function exampleLines({ files, command }: Example, previous?: Example): string[] {
  return [
    ...Object.entries(files).map(([name, text]) => `  ${name}\n${indented(text)}`),
    ...(command === previous?.command ? [] : [`  $ inventory-script ${command}`]),
  ];
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => (line === '' ? '' : `    ${line}`))
    .join('\n');
}

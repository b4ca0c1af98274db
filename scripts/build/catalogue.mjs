/**
 * Converts the catalogue of codes, `src/base/diagnostics/catalogue/*.yaml`, to modules, so that the program needs no YAML to
 * know a code. The severities are a module of their own, because every run loads them. An entry has these fields:
 *   severity          `error`, `warning` or `hint`
 *   cause             what is wrong and why it matters; lists show only the first sentence
 *   example           an inventory that produces the code, or several files by name; a test runs it
 *   command           the command that reports it (default: `lint` for codes of lint, else `validate`)
 *   situation         a description, if no file can serve as an example
 *   fix               what to change
 *   corrected         the example after the fix: only the files that change
 *   correctedCommand  the command after the fix, if the command was wrong
 */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { fromRoot, writeIfChanged } from './build-files.mjs';

const folder = 'src/base/diagnostics/catalogue';
const stringFields = ['severity', 'cause', 'command', 'situation', 'fix', 'correctedCommand'];
const required = ['severity', 'cause', 'fix'];
const severities = ['error', 'warning', 'hint'];

/** Writes `catalogue.generated.js`, `severities.generated.js` and their types; throws if an entry is incomplete. */
export function buildCatalogue() {
  const entries = sourceFiles().flatMap(readEntries);
  const codes = entries.map(([code]) => JSON.stringify(code)).join('\n  | ');
  const descriptions = Object.fromEntries(
    entries.map(([code, entry]) => [code, describe(code, entry)]),
  );
  writeModule('catalogue', {
    code: `export const catalogue = ${JSON.stringify(descriptions, null, 1)};`,
    types: `import type { CodeDescription } from './code-description.js';\nexport declare const catalogue: Readonly<Record<\n  | ${codes},\n  CodeDescription\n>>;`,
  });
  const constants = severities.map((name) => `const ${name} = { severity: '${name}' };\n`);
  const rows = entries.map(([code, { severity }]) => `  '${code}': ${severity},\n`);
  writeModule('severities', {
    code: `${constants.join('')}export const severities = {\n${rows.join('')}};`,
    types: `export declare const severities: Readonly<Record<\n  | ${codes},\n  { readonly severity: '${severities.join("' | '")}' }\n>>;`,
  });
}

function writeModule(name, { code, types }) {
  const head = `// Generated from ${folder} by scripts/build/catalogue.mjs. Do not edit.\n`;
  const target = fromRoot(`src/base/diagnostics/${name}.generated`);
  writeIfChanged(`${target}.js`, `${head}${code}\n`);
  writeIfChanged(`${target}.d.ts`, `${head}${types}\n`);
}

function sourceFiles() {
  return readdirSync(fromRoot(folder))
    .filter((name) => name.endsWith('.yaml'))
    .sort();
}

/** Reads and validates one file. Its codes must start with the file's base name. */
function readEntries(file) {
  const entries = Object.entries(parse(readFileSync(fromRoot(folder, file), 'utf8')));
  for (const [code, entry] of entries) {
    const fault = faultOf(code, entry, file);
    if (fault !== undefined) throw new Error(`${folder}/${file}: \`${code}\` ${fault}`);
  }
  return entries;
}

function faultOf(code, entry, file) {
  if (!code.startsWith(file.replace('.yaml', '/'))) return 'belongs in another file';
  const missing = required.find((field) => typeof entry?.[field] !== 'string');
  if (missing !== undefined) return `has no \`${missing}\``;
  if (!severities.includes(entry.severity)) return `has the unknown severity \`${entry.severity}\``;
  if ((entry.example === undefined) === (entry.situation === undefined))
    return 'needs either an `example` or a `situation`';
  const fields = [...stringFields, 'example', 'corrected'];
  const unknown = Object.keys(entry).find((field) => !fields.includes(field));
  return unknown === undefined ? undefined : `has the unknown field \`${unknown}\``;
}

function describe(code, { cause, situation, fix, ...rest }) {
  const { command = code.startsWith('lint/') ? 'lint' : 'validate' } = rest;
  const { example, corrected, correctedCommand } = rest;
  const isCorrected = corrected !== undefined || correctedCommand !== undefined;
  return {
    cause: cause.trim(),
    ...(situation && { situation: situation.trim() }),
    ...(example !== undefined && { example: { files: filesOf(example), command } }),
    fix: fix.trim(),
    ...(isCorrected && {
      corrected: { files: filesOf(corrected ?? {}), command: correctedCommand ?? command },
    }),
  };
}

/** A plain string is shorthand for a single file, `inventory.yaml`. */
function filesOf(example) {
  return typeof example === 'string' ? { 'inventory.yaml': example } : example;
}

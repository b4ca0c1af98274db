/** Lets Ansible read the saved output of an inventory script, through a temporary script that prints it. */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { readSource } from '../../inventory/load/read-source.js';
import { nodeToJson } from '../../inventory/model/json.js';
import type { System } from '../../base/platform/system.js';
import { startOf, type Span } from '../../base/source/source.js';
import { temporaryFileFault } from '../../ansible/ask/session.js';
import { readScriptOutput } from './json-source.js';
import { someNames } from '../../base/text/some-names.js';
import { decodeData } from '../../base/source/decode.js';

/**
 * Creates a script that prints the contents of `file` in a form that every Ansible version reads.
 */
export function serveJson(system: System, file: string, script: string): Outcome<true | undefined> {
  const path = resolve(system.cwd, file);
  const { value: source, diagnostics } = readSource(system, path, undefined, decodeData);
  if (source === undefined) return { value: undefined, diagnostics };
  const span = startOf(source);
  const output = readScriptOutput(source);
  if (!output.ok)
    return {
      value: undefined,
      diagnostics: [
        diagnostic(
          'import/json',
          output.error.span ?? span,
          `the file is not valid output of an inventory script: ${output.error.message}`,
        ),
      ],
    };
  const json = nodeToJson(output.value.root, { unit: '', redact: false, markTemplates: false }, '');
  const failure = writeJsonScript(system, script, json);
  if (failure !== undefined) return { value: undefined, diagnostics: [failure] };
  return { value: true, diagnostics: notesOf(output.value, span) };
}

/** Creates a script that prints `json`, or returns why it cannot. */
export function writeJsonScript(
  system: System,
  script: string,
  json: string,
): Diagnostic | undefined {
  // The first command has several words, so that the script is not also a valid INI inventory.
  const failure =
    system.createFile(`${script}.json`, json, 0o600) ??
    system.createFile(script, '#!/bin/sh\nexec cat "$0.json"\n', 0o700);
  return failure && temporaryFileFault(failure);
}

function notesOf(
  { hasHostvars, orphans }: { readonly hasHostvars: boolean; readonly orphans: readonly string[] },
  span: Span,
): Diagnostic[] {
  return [
    ...(hasHostvars
      ? []
      : [
          diagnostic(
            'import/no-hostvars',
            span,
            '`_meta.hostvars` is missing, so hosts only get the variables of their groups',
            { help: 'to import host variables, add what the script prints for `--host NAME`' },
          ),
        ]),
    ...(orphans.length === 0
      ? []
      : [
          diagnostic(
            'import/unused-value',
            span,
            `${someNames(orphans)} ${orphans.length === 1 ? 'has' : 'have'} variables but no group, so Ansible ignores ${orphans.length === 1 ? 'it' : 'them'}`,
          ),
        ]),
  ];
}

/**
 * Verifies that an inventory equals the sources as Ansible reads them. This program resolves the inventory, and then
 * Ansible runs it, without variables files.
 */
import { delimiter, dirname, join } from 'node:path';
import { emitForProof } from '../../ansible/output/list.js';
import {
  diagnostic,
  type Diagnostic,
  type Outcome,
  type Related,
} from '../../base/diagnostics/diagnostic.js';
import { resolvePath } from '../../inventory/pipeline.js';
import { searchPathOf } from '../../base/platform/find-program.js';
import type { System } from '../../base/platform/system.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { shellWord } from '../../base/text/shell-word.js';
import { nowhere, type Span } from '../../base/source/source.js';
import {
  parseAnsibleDocument,
  parsePlayFacts,
  type AnsibleDocument,
  type AnsibleInventory,
} from '../../ansible/ask/ansible-document.js';
import { readMessages } from '../../ansible/ask/messages.js';
import { temporaryFileFault, type AnsibleSession } from '../../ansible/ask/session.js';
import { findDifferences, type ImportDifference } from './compare.js';
import { distinctValues } from './distinct-values.js';
import { buildGroupTree } from './group-tree.js';
import type { Playbooks } from './play-folders.js';
import type { Sources } from './read-sources.js';
import { writeJsonScript } from './serve-json.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { hostValueSpan, spanIn } from './source-spans.js';
import type { WrittenInventory } from './write/write-inventory.js';
import { compareKeyOrder, comparePlays, reportUnknownPlays } from './play-proof.js';

export interface Proof {
  readonly system: System;
  readonly session: AnsibleSession;
  readonly sources: Sources;
  /** The command line that starts this program. */
  readonly program: readonly string[];
  /** Opens the projects around the sources once. */
  readonly playbooks: () => Playbooks;
}

/** If the result has more hosts than this, Ansible reads each distinct value only once. */
const maxHostsWithRepeats = 500;

/** Verifies the result. Returns one error for each cause of a difference, or else the warnings about plays. */
export async function proveEqual(
  proof: Proof,
  result: WrittenInventory,
): Promise<readonly Diagnostic[]> {
  const { system, sources } = proof;
  const { value: path, diagnostics } = writeCopy(proof, result);
  if (diagnostics.length > 0) return diagnostics;
  const resolution = resolvePath(system, path);
  if (!resolution.valid)
    return resolution.diagnostics
      .filter(({ severity }) => severity === 'error')
      .map(({ message }) =>
        diagnostic(
          'import/mismatch',
          sources.span,
          `the result is not a valid inventory: ${message}`,
        ),
      );
  const output = parseAnsibleDocument(emitForProof(resolution.resolved));
  if (output === undefined) throw new Error('the output of --list is not valid JSON');
  // `defaults` are not among the printed values of hosts. Only Ansible combines them.
  const { inventory, keptFiles } = sources;
  const printed = keptFiles === undefined ? inventory : { ...inventory, final: inventory.hostVars };
  const differences = findDifferences(printed, output);
  if (differences.length > 0) return mismatches(sources, differences);
  const errors = await confirmOutput(proof, path, output);
  if (errors.length > 0) return errors;
  const plays = parsePlayFacts((await proof.session.readPlays()).result);
  if (plays === undefined || sources.inventory.plays === undefined)
    return [reportUnknownPlays(sources)];
  return [...comparePlays(sources, plays), ...compareKeyOrder(sources, output)];
}

/** Lets Ansible read the inventory at `path`, which prints `output`. */
async function confirmOutput(
  proof: Proof,
  path: string,
  output: AnsibleDocument,
): Promise<readonly Diagnostic[]> {
  const { system, sources } = proof;
  if (output.hostvars.size <= maxHostsWithRepeats)
    return await confirm(proof, path, sources.inventory, false);
  const { hostvars, json } = distinctValues(output);
  const script = join(dirname(path), 'output');
  const failure = writeJsonScript(system, script, json);
  return failure
    ? [failure]
    : await confirm(proof, script, { ...sources.inventory, final: hostvars }, true);
}

/** Compares what Ansible reads from an executable file with `expected`. */
async function confirm(
  proof: Proof,
  path: string,
  expected: AnsibleInventory,
  isReduced: boolean,
): Promise<readonly Diagnostic[]> {
  const { value, diagnostics } = await readCopy(proof, path, isReduced);
  return value === undefined
    ? diagnostics
    : mismatches(proof.sources, findDifferences(expected, value));
}

/** Returns a shell script that forwards its arguments to `command`. */
export function launcher(command: readonly string[]): string {
  return `#!/bin/sh\nexec ${command.map(shellWord).join(' ')} "$@"\n`;
}

/** The path of the inventory that `writeCopy` writes. */
export function locateCopy({ session }: Pick<Proof, 'session'>): string {
  return join(session.folder, 'copy', 'inventory.yaml');
}

/** Writes an executable inventory to the folder of the session, and returns its path. */
export function writeCopy(
  { system, session, program }: Proof,
  { text, included }: WrittenInventory,
): Outcome<string> {
  const folder = dirname(locateCopy({ session }));
  const files = new Map([
    ['../programs/inventory-script', launcher(program)],
    ['inventory.yaml', text],
    ...included,
  ]);
  const failures = [...files].flatMap(([name, content]) => {
    const path = join(folder, name);
    return system.makeFolder(dirname(path)) ?? system.createFile(path, content, 0o700) ?? [];
  });
  return {
    value: locateCopy({ session }),
    diagnostics: failures.slice(0, 1).map(temporaryFileFault),
  };
}

/** Lets Ansible read the copy, and returns the document or an error. */
export async function readCopy(
  { system, session }: Proof,
  path: string,
  isReduced = false,
): Promise<Outcome<AnsibleDocument | undefined>> {
  const { result, log } = await session.readResult(
    path,
    {
      INVENTORY_SCRIPT_CACHE: '0',
      PATH: [join(session.folder, 'programs'), searchPathOf(system.env)].join(delimiter),
    },
    isReduced,
  );
  const document = log.some(({ plugin }) => plugin === 'script')
    ? parseAnsibleDocument(result)
    : undefined;
  if (document !== undefined) return { value: document, diagnostics: [] };
  const cause = log
    .flatMap(({ stderr }) => readMessages(stderr))
    .find(({ kind, text }) => kind === 'error' || /script'? plugin/.test(text));
  const reason =
    cause?.text.replaceAll(`${dirname(path)}/`, '') ?? 'the file is not run as a script';
  const help = cause
    ? undefined
    : 'add `script` to `enable_plugins` in `ansible.cfg`, and check that `TMPDIR` allows executable files';
  return {
    value: undefined,
    diagnostics: [
      diagnostic('import/mismatch', nowhere, `Ansible cannot read the inventory: ${reason}`, {
        help,
      }),
    ],
  };
}

const copiedHelp = 'if the import copied the variables files, pass `--all-variables` here too';

/**
 * Reports one error for each set of hosts or groups that differ in the same way. `inventorySpan`
 * locates a difference in the inventory.
 */
export function mismatches(
  sources: Sources,
  differences: readonly ImportDifference[],
  inventorySpan?: (difference: ImportDifference) => Span | undefined,
): Diagnostic[] {
  if (differences.length === 0) return [];
  const tree = buildGroupTree(sources.inventory);
  const encryptedNames = new Set(sources.encrypted.flatMap(({ variables = [] }) => [...variables]));
  const keptFiles = [...(sources.keptFiles?.byPath.values() ?? [])];
  const keptNames = new Set<string | undefined>(
    keptFiles.flatMap(({ vars }) => vars.entries.map(({ key }) => key)),
  );
  const sourceSpan = ({ owner, variable, group }: ImportDifference): Span => {
    if (variable !== undefined) return hostValueSpan(sources, tree, owner.name, variable);
    const { mentions } = sources.outline.of(owner);
    return (
      mentions.find((mention) => group !== undefined && mention.group === group)?.item ??
      spanIn(sources, owner)
    );
  };
  return [...groupedBy(differences, ({ owner, text }) => `${owner.kind} ${text}`).values()].map(
    (cause) => {
      const [first] = cause;
      const names = cause.map(({ owner }) => owner.name);
      const message = `${first.owner.kind}${agreeing(names, '', 's')} ${someNames(names)}: ${first.text}`;
      const span = inventorySpan?.(first);
      if (span !== undefined && first.onlyIn === 'inventory')
        return diagnostic('import/mismatch', span, message, {
          help: keptNames.has(first.variable) ? copiedHelp : undefined,
        });
      const related: Related[] = span === undefined ? [] : [{ span, message: 'in the inventory' }];
      const help =
        first.onlyIn === 'sources' && encryptedNames.has(first.variable)
          ? 'if the import left the encrypted files in place, pass `--keep-encrypted` here too'
          : undefined;
      return diagnostic('import/mismatch', sourceSpan(first), message, { related, help });
    },
  );
}

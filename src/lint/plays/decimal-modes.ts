/**
 * Finds the modes of files that look octal, but reach the module as a decimal integer:
 *
 *     mode: 644      # the number 644, which is the mode 1204
 *     mode: "644"    # text, which Ansible reads as octal; so is `mode=644`
 *
 * The finding is at the number, which may stand in a variable or in an item of a loop.
 */
import type { Task } from '../../analysis/playbooks/tasks.js';
import { readCall } from '../../analysis/playbooks/written-call.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, textAt } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { indexDefinitions } from '../conditions/reaching-definitions.js';
import { findReader, openOrigins } from '../conditions/value-origins.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { isUnusedThirdParty } from './unused-installed.js';
import { listWrittenTasks } from './written-tasks.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

/** The modules whose `mode` is that of a file, and takes an integer as it is. Others have a `mode` such as `push`. */
const fileModules: ReadonlySet<string> = new Set(
  `apt_repository assemble blockinfile copy deb822_repository file get_url lineinfile replace template unarchive uri
  yum_repository archive htpasswd ini_file openssh_keypair openssl_csr openssl_dhparam openssl_privatekey
  openssl_publickey x509_certificate`.split(/\s+/),
);

/** A decimal number that gives one of these modes is meant, such as 420 for 0644. JSON has no other way to write it. */
const usualModes: ReadonlySet<number> = new Set([
  0o400, 0o440, 0o444, 0o500, 0o540, 0o544, 0o550, 0o555, 0o600, 0o640, 0o644, 0o660, 0o664, 0o666,
  0o700, 0o710, 0o711, 0o740, 0o744, 0o750, 0o751, 0o754, 0o755, 0o770, 0o771, 0o774, 0o775, 0o777,
  0o1770, 0o1775, 0o1777, 0o2750, 0o2755, 0o2770, 0o2775, 0o4750, 0o4755, 0o6755,
]);

export function findDecimalModes(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = files;
  const origins = openOrigins(files, hosts);
  const listDefinitions = indexDefinitions(files, hosts);
  // Before ansible-core 2.19, a template turns a number into text, which is harmless here. The exception is a template
  // such as `{{ mode }}`, whose variable or item is the number itself.
  const isNumberInAllVersions = ({ value }: Entry, origin: Node): boolean => {
    if (value.kind !== 'string') return true;
    const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(value.value)?.[1];
    if (name === undefined) return false;
    const values = (listDefinitions(name, value.source.path) ?? []).flatMap(
      (definition) => definition.value ?? [],
    );
    // A name without written values is taken for the item of a loop.
    return values.length === 0 || values.includes(origin);
  };
  // An origin is a written value that the argument may get, directly or through variables.
  const findings = new Map<string, RuleFinding>();
  for (const task of listWrittenTasks(project, mayHaveNumber).flat())
    for (const argument of listModes(task))
      for (const origin of origins.ofValue(argument.value, findReader(project, task.node))) {
        const number = findMisread(origin);
        const place = keyOfSpan(origin);
        if (number === undefined || findings.has(place)) continue;
        if (isUnusedThirdParty(project, task.node.source.path)) continue;
        const isInAllVersions = isNumberInAllVersions(argument, origin);
        findings.set(place, {
          diagnostic: report(number, origin, argument, isInAllVersions),
          needsNewCore: !isInAllVersions,
        });
      }
  return [...findings.values()];
}

/** True if a `mode` starts with a number other than 0, a template, an alias, a tag or a block. */
function mayHaveNumber(text: string): boolean {
  return /mode["']? *[:=]\s*(?:[1-7*&!>|]|["']?\{\{)/.test(text);
}

function listModes({ node, args }: Task): readonly Entry[] {
  const isMode = ({ key }: Entry): boolean => key === 'mode' || key === 'directory_mode';
  const { module, entries } = readCall(node);
  if (!fileModules.has(module.replace(/^community\.(?:general|crypto)\./, ''))) return [];
  // `lastOfEach` keeps the last entry for a key, so the module's own `entries` win over the task's `args`, which
  // include those of the keyword `args`. Within `args` the first entry for a key wins, so that list is reversed.
  const modes = [...args.entries.filter(isMode).reverse(), ...entries.filter(isMode)];
  return lastOfEach(modes, ({ key }) => key);
}

/** The value of an integer that is written in decimal, with digits that look like a mode. */
function findMisread(value: Node): number | undefined {
  if (value.kind !== 'int') return undefined;
  const digits = String(value.value);
  // The last test asks for the decimal digits in the text. `0777` has the value 511 too, but is written in octal.
  const isMisread =
    /^[1-7][0-7]{2,3}$/.test(digits) &&
    !usualModes.has(Number(digits)) &&
    new RegExp(`\\b${digits}\\b`).test(textAt(value));
  return isMisread ? Number(digits) : undefined;
}

function report(
  number: number,
  origin: Node,
  { key, value }: Entry,
  isInAllVersions: boolean,
): Diagnostic {
  const mode = (number & 0o7777).toString(8).padStart(4, '0');
  const effect = `Ansible reads ${number} as a decimal number, and sets the mode ${mode}`;
  return diagnostic(
    'lint/decimal-mode',
    origin,
    isInAllVersions ? effect : `from ansible-core 2.19 on, ${effect}`,
    {
      related:
        origin === value
          ? []
          : [{ span: spanOf(value), message: `it becomes the \`${key}\` here` }],
      help: `write \`"0${number}"\`, with the quotes`,
    },
  );
}

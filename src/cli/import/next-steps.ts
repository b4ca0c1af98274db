/** The end of the summary of `import`: what else names the old sources, and what to do next. */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { counted } from '../../base/text/counted.js';
import { commandFor } from '../../base/text/own-command.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { minHostsForPlugin } from '../../tools/doctor/slow-plays.js';
import type { ImportResult } from '../../tools/import/import.js';
import { listNamers } from '../../tools/import/list-namers.js';
import { countRepeated } from '../../tools/import/shared/repeated.js';
import { openPasswords } from '../inventory/passwords.js';
import type { ImportOptions } from './request.js';
import type { Switch } from './plan-switch.js';

interface Imported {
  readonly options: ImportOptions;
  readonly result: ImportResult;
}

interface Closing {
  /** The verified imports. */
  readonly done: readonly Imported[];
  readonly notes: readonly string[];
  readonly planned: Switch | undefined;
}

export async function closeSummary(
  system: System,
  { done, notes, planned }: Closing,
): Promise<string> {
  const namers = done.flatMap(({ options: { conversion } }) =>
    conversion ? listNamers(system, conversion.files) : [],
  );
  const outputs = done.flatMap(({ options }) => options.output ?? []);
  const repeated =
    outputs.length > 1
      ? await countRepeated(
          system,
          outputs.map((name) => resolve(system.cwd, name)),
          { playbookDir: undefined, openKeyring: openPasswords(system, {}, true) },
        )
      : 0;
  const lines = [
    ...notes,
    ...(namers.length > 0
      ? [
          'tracked files that name an old source:',
          ...[...new Set(namers)].map((name) => `  ${name}`),
        ]
      : []),
    ...(planned ? describeSwitch(planned, done) : []),
    ...(repeated > 0
      ? [
          `the environments repeat ${counted(repeated, 'definition')}; after the switch, \`inventory-script import --shared FILE\` keeps each once`,
        ]
      : []),
  ];
  const steps = done
    .slice(0, 1)
    .flatMap(({ options, result }) => listNextSteps(system, options, result));
  const next = planned ? [] : ['', 'Next:', ...steps.map((step) => `  ${step}`)];
  return joinEscaped([...lines, ...next]);
}

function describeSwitch({ report, undo }: Switch, done: readonly Imported[]): readonly string[] {
  const written = done.flatMap(({ options }) => (options.check ? [] : (options.output ?? [])));
  const steps = [...undo, ...(written.length > 0 ? [`delete \`${written.join('`, `')}\``] : [])];
  const isLarge = done.some(({ result }) => result.hosts >= minHostsForPlugin);
  return [
    ...report,
    ...(isLarge
      ? ['with this many hosts, plays start sooner after `inventory-script init --plugin`']
      : []),
    ...(steps.length > 0 ? [`to undo it, ${steps.join('; ')}`] : []),
  ];
}

/** After a full import, the user decides what becomes of the old files, so each command has a comment above it. */
export function listNextSteps(
  system: System,
  options: ImportOptions,
  result: ImportResult,
): readonly string[] {
  if (options.prints || !result.isEqual) return [];
  if (options.keepFiles)
    return [['inventory-script import --switch', ...options.typedFlags].join(' ')];
  const { output = '', sources, json, playbookDir } = options;
  const command = commandFor(output);
  const host = result.plan?.hosts[0]?.name;
  const shared = [
    ...(playbookDir === undefined ? [] : ['--playbook-dir', fileWord(playbookDir)]),
    ...options.vault.map(shellWord),
  ];
  const flags = [
    ...sources.flatMap((source) => ['-i', fileWord(source)]),
    ...(json === undefined ? [] : ['--json', fileWord(json)]),
    ...shared,
    ...(options.renameVariables ? ['--rename-variables'] : []),
    '--all-variables',
    ...(options.keepEncrypted ? ['--keep-encrypted'] : []),
    ...(options.force ? ['--force'] : []),
  ];
  const folder = sources.find((source) =>
    isWithin(resolve(system.cwd, source), resolve(system.cwd, output)),
  );
  return [
    ...(host === undefined
      ? ['# check the new file', command('validate')]
      : ['# see where the values of a host come from', command(`explain ${shellWord(host)}`)]),
    `# check Ansible's settings, which must now name the new file${folder ? `, and not \`${folder}\`, which also has the old sources` : ''}`,
    command(['doctor', ...shared].join(' ')),
    '# in CI, until you remove the sources: report drift',
    `inventory-script import --check ${flags.join(' ')} -o ${fileWord(output)}`,
  ];
}

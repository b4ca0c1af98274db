/**
 * `doctor [FILE …]`: checks the setup around the inventory and reports findings with their fixes.
 * The exit code is 1 if there is an error or, with `--strict`, a warning.
 */
import { nodeDisk } from '../../tools/cache/disk.js';
import { bySubject, examine, examineInventory, examineMachine } from '../../tools/doctor/doctor.js';
import type { CheckResult, CheckLevel } from '../../tools/doctor/finding.js';
import { jsonForTerminals } from '../../base/diagnostics/render-json.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { fileVariable } from '../../tools/discover/find-inventory.js';
import type { CommandRequest } from '../arguments/context.js';
import { locateInventory } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, formatFlag, printsByFormat } from '../flags.js';
import { chooseInventories } from '../several/choose-inventories.js';
import type { Targets } from '../../tools/discover/targets.js';
import { filesOperand, targetFlags, targetsOf } from '../several/targets.js';
import { totalOf } from '../terminal/check-result.js';
import { nodeVersion } from '../../base/platform/version.js';
import { counted } from '../../base/text/counted.js';
import { playbookFlag } from '../inventory/play-flags.js';

export const doctorCommand = defineCommand({
  name: 'doctor',
  summary: 'check that Ansible can use the inventory, and show how to fix any problems',
  operands: { FILE: filesOperand },
  flags: {
    ...targetFlags,
    ...playbookFlag,
    'with-inventory': {
      kind: 'names',
      value: 'FILE',
      description: 'another inventory used in the same plays: report hosts that both define',
      offers: 'files',
    },
    strict: flags.strict,
    format: formatFlag('text', 'json'),
  },
  examples: ['inventory-script doctor inventory.yaml --strict'],
  prints: printsByFormat({ json: 'json' }),
  run(context, options) {
    const request = {
      ...context,
      ...options,
      playbookFolder: options['playbook-dir'],
      otherInventories: options['with-inventory'],
    };
    const targets = targetsOf(context, options);
    return targets === undefined
      ? runDoctor(context.system, request)
      : examineSeveral(context.system, targets, request);
  },
});

/** The request of `doctor`. */
interface DoctorCommandRequest extends CommandRequest {
  readonly playbookFolder: string | undefined;
  readonly otherInventories: readonly string[];
  readonly strict: boolean;
  readonly format: 'text' | 'json';
}

async function runDoctor(system: System, request: DoctorCommandRequest): Promise<CommandResult> {
  const located = locateInventory(system, request);
  const inventory = located.ok
    ? { path: located.value }
    : { missing: located.error.message, remedy: located.error.help };
  const fromEnvironment = system.env[fileVariable] ?? '';
  const named = request.file ?? (fromEnvironment === '' ? undefined : fromEnvironment);
  const { playbookFolder, otherInventories } = request;
  const findings = await examine(system, {
    inventory,
    named,
    playbookFolder,
    otherInventories,
    node: nodeVersion,
    disk: nodeDisk,
  });
  const stdout =
    request.format === 'json'
      ? jsonForTerminals({ findings, ...countsOf(findings) })
      : [...linesOf(findings), '', countsText(findings)].join('\n');
  return { exitCode: fails(findings, request) ? 1 : 0, stdout: `${stdout}\n`, stderr: '' };
}

/**
 * Checks the machine once, and then each inventory. The text output omits an inventory's passed
 * checks, and prints each problem only once.
 */
async function examineSeveral(
  system: System,
  targets: Targets,
  request: DoctorCommandRequest,
): Promise<CommandResult> {
  const chosen = await chooseInventories(system, targets);
  const general = bySubject([
    ...chosen.errors.map(({ message, help }): CheckResult => ({
      subject: 'inventory',
      level: 'error',
      message,
      ...(help === undefined ? {} : { remedy: help }),
    })),
    ...examineMachine(system, { named: undefined, node: nodeVersion, disk: nodeDisk }),
  ]);
  const inventories: { readonly file: string; readonly findings: readonly CheckResult[] }[] = [];
  const problems = new Map<string, CheckResult>();
  const lines = [...linesOf(general), ''];
  for (const path of chosen.paths) {
    const file = displayName(system.cwd, path);
    const findings = bySubject(
      await examineInventory(chosen.store, path, { ...request, named: file }),
    );
    inventories.push({ file, findings, ...countsOf(findings) });
    lines.push(`${escapeControls(file)}: ${countsText(findings)}`);
    for (const finding of findings) {
      const key = `${finding.level} ${finding.message}`;
      if (finding.level === 'ok' || problems.has(key)) continue;
      problems.set(key, finding);
      pushAll(
        lines,
        linesOf([finding]).map((line) => `  ${line}`),
      );
    }
  }
  const distinct = [...general, ...problems.values()];
  const failed = inventories.filter(({ findings }) =>
    fails([...general.slice(chosen.errors.length), ...findings], request),
  ).length;
  lines.push(`${totalOf(chosen, failed)} (${countsText(distinct)})`);
  const stdout =
    request.format === 'json'
      ? jsonForTerminals({ findings: distinct, ...countsOf(distinct), inventories })
      : lines.join('\n');
  return { exitCode: fails(distinct, request) ? 1 : 0, stdout: `${stdout}\n`, stderr: '' };
}

function fails(findings: readonly CheckResult[], { strict }: DoctorCommandRequest): boolean {
  return findings.some(({ level }) => level === 'error' || (strict && level === 'warning'));
}

function countsOf(
  findings: readonly CheckResult[],
): Readonly<Record<'errors' | 'warnings', number>> {
  const count = (level: CheckLevel): number =>
    findings.filter((finding) => finding.level === level).length;
  return { errors: count('error'), warnings: count('warning') };
}

function countsText(findings: readonly CheckResult[]): string {
  const { errors, warnings } = countsOf(findings);
  return `${counted(errors, 'error')}, ${counted(warnings, 'warning')}`;
}

function linesOf(findings: readonly CheckResult[]): readonly string[] {
  return findings.flatMap(({ level, message, remedy }) => [
    `${level.padEnd(7)}  ${escapeControls(message)}`,
    ...(remedy === undefined ? [] : [`         → ${escapeControls(remedy)}`]),
  ]);
}

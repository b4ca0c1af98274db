/**
 * `doctor [FILE …]`: checks the setup around the inventory and reports findings with their fixes.
 * The exit code is 1 if there is an error or, with `--strict`, a warning.
 */
import { nodeDisk } from '../../ansible/cache/disk.js';
import { bySubject, examine, examineInventory, examineMachine } from '../../tools/doctor/doctor.js';
import type { CheckResult, CheckLevel } from '../../tools/doctor/finding.js';
import { jsonForTerminals } from '../../base/diagnostics/render-json.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { escapeControls } from '../../base/text/terminal.js';
import { fileVariable } from '../../ansible/environments/find-inventory.js';
import type { Context } from '../arguments/context.js';
import { explainNotFound } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, formatFlag, printsByFormat } from '../flags.js';
import { chooseInventories, takeOrdinary } from '../several/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import { filesOperand, targetFlags, targetsOf } from '../several/targets.js';
import { totalOf } from '../terminal/check-result.js';
import { nodeVersion } from '../../base/platform/version.js';
import { counted } from '../../base/text/counted.js';
import { readOpenOptions, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { openAnalysis, type Analysis, type OpenOptions } from '../../analysis/analysis.js';
import { findEnvironment } from '../../ansible/environments/find-environment.js';
import { ordinaryMember, type Member } from '../../analysis/discover/member.js';
import { inspectInventoryFolders } from '../../tools/doctor/inventory-folder.js';
import { inspectOrdinary } from '../../tools/doctor/ordinary.js';
import {
  isAdvisory,
  isWhollySkipped,
  skipWithoutAnsible,
  openOrdinary,
  type Opened,
} from '../several/check-ordinary.js';

export const doctorCommand = defineCommand({
  name: 'doctor',
  workload: 'analysis',
  summary: 'check that Ansible can use the inventory, and show how to fix any problems',
  operands: { FILE: filesOperand },
  flags: {
    ...targetFlags,
    ...ordinaryFlags,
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
      reading: readOpenOptions(context.system, options),
      openKeyring: readPlayFlags(context.system, options).openKeyring,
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
interface DoctorCommandRequest extends Context {
  readonly reading: OpenOptions;
  readonly openKeyring: () => Keyring;
  readonly playbookFolder: string | undefined;
  readonly otherInventories: readonly string[];
  readonly strict: boolean;
  readonly format: 'text' | 'json';
}

/** If Ansible would use another inventory, that is a finding, and so no notice is printed. */
async function examineOne(
  system: System,
  request: DoctorCommandRequest,
): Promise<readonly CheckResult[]> {
  const located = findEnvironment(system, { ...request, ...takeOrdinary(request.reading) });
  const fromEnvironment = system.env[fileVariable] ?? '';
  const named = request.file ?? (fromEnvironment === '' ? undefined : fromEnvironment);
  const common = { ...request, named, node: nodeVersion, disk: nodeDisk };
  if (!located.ok) {
    const { message, help } = explainNotFound(system, located.error, request);
    return await examine(system, { ...common, inventory: { missing: message, remedy: help } });
  }
  const [path] = located.value.typed;
  if (path !== undefined) return await examine(system, { ...common, inventory: { path } });
  const analysis = openAnalysis(system);
  const member = ordinaryMember(system, located.value);
  const opened = await analysis.open(member.environment, request.reading);
  return bySubject([
    ...examineOrdinary(analysis, member, opened),
    ...examineMachine(system, common, false),
  ]);
}

/** Beside a typed inventory, an environment fails the check only if it is named and Ansible rejects it. */
function examineOrdinary(
  { files }: Analysis,
  member: Member,
  opened: Opened | undefined,
): readonly CheckResult[] {
  if (opened === undefined || skipWithoutAnsible(member, opened) !== undefined) {
    const message = `\`${member.name}\` was not checked, because \`ansible-inventory\` is not on the PATH`;
    return [{ subject: 'inventory', level: 'note', message }];
  }
  const { skipReason } = opened;
  if (isWhollySkipped(opened)) {
    const message = `\`${member.name}\` was skipped: ${skipReason ?? ''}`;
    return [{ subject: 'inventory', level: 'note', message }];
  }
  const unreadLevel = member.isBesideTyped ? 'warning' : 'error';
  const folder = member.environment.sources.find((path) => files.system.kindOf(path) === 'folder');
  const findings = [
    ...inspectOrdinary(member.name, opened, skipReason === undefined ? unreadLevel : 'hint'),
    ...inspectInventoryFolders(files.system, folder, undefined),
  ];
  return isAdvisory(member, opened)
    ? findings.map((finding) => (finding.level === 'ok' ? finding : { ...finding, level: 'note' }))
    : findings;
}

async function runDoctor(system: System, request: DoctorCommandRequest): Promise<CommandResult> {
  const findings = await examineOne(system, request);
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
  const chosen = await chooseInventories(system, targets, takeOrdinary(request.reading));
  const { analysis, members, allMembers, allPaths } = chosen;
  const opened = await openOrdinary(chosen, request.reading);
  const hasTyped = allPaths.length > 0 || allMembers.length === 0;
  const general = bySubject([
    ...chosen.errors.map(({ message, help }): CheckResult => ({
      subject: 'inventory',
      level: 'error',
      message,
      ...(help === undefined ? {} : { remedy: help }),
    })),
    ...examineMachine(system, { named: undefined, node: nodeVersion, disk: nodeDisk }, hasTyped),
  ]);
  const inventories: { readonly file: string; readonly findings: readonly CheckResult[] }[] = [];
  const problems = new Map<string, CheckResult>();
  const lines = [...linesOf(general), ''];
  for (const member of members) {
    const { name: file, path } = member;
    const findings = bySubject(
      path === undefined
        ? examineOrdinary(analysis, member, opened.get(member))
        : await examineInventory(chosen.files, path, { ...request, named: file }),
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
  const failed = inventories.map(({ findings }) =>
    fails([...general.slice(chosen.errors.length), ...findings], request),
  );
  const skipped = members.filter(
    (member, index) => opened.get(member)?.skipReason && !failed[index],
  );
  const total = totalOf(chosen, failed.filter(Boolean).length, skipped.length);
  lines.push(`${total} (${countsText(distinct)})`);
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

/** `validate`: reports the errors and warnings of inventories, with a summary line for each. */
import { findNameClashes } from '../../ansible/output/name-clashes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import { validatePath, type Resolution } from '../../inventory/pipeline.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { displayName } from '../../base/source/display-name.js';
import type { CommandRequest } from '../arguments/context.js';
import { defineCommand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { disabledFlag, flags, formatFlag, printsByFormat, selected, selection } from '../flags.js';
import { locateInventory } from '../inventory/locate.js';
import { chooseInventories, takeOrdinary } from '../several/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import { filesOperand, targetFlags, targetsOf } from '../several/targets.js';
import {
  checkResult,
  combineReports,
  withSeverity,
  type CheckReport,
  type InventoryReport,
} from '../terminal/check-result.js';
import { runFix } from '../validate/run-fix.js';
import { watchedOrOnce } from '../watch/watched-or-once.js';
import { readOpenOptions, ordinaryFlags, detectOrdinary } from '../inventory/ordinary-flags.js';
import { validateEnvironments, validateEnvironment } from '../validate/validate-environments.js';
import { type OpenOptions, openAnalysis } from '../../analysis/analysis.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { withFileWarnings } from '../../ansible/layers/check-types.js';
import { findLeakedVariables } from '../../ansible/layers/leaked-variables.js';
import { findSharedSockets } from '../../ansible/layers/shared-sockets.js';
import { ordinaryMember } from '../../analysis/discover/member.js';

export const validateCommand = defineCommand({
  name: 'validate',
  summary: 'check the inventory, its included files and its service files',
  operands: { FILE: filesOperand },
  flags: {
    ...targetFlags,
    together: {
      kind: 'boolean',
      description:
        'warn if inventories that Ansible reads together define a name differently, or leak variables to each other',
    },
    fix: {
      kind: 'boolean',
      description: 'fix obvious typos and missing quotes, and write the files',
    },
    'dry-run': {
      kind: 'boolean',
      description: 'print what --fix would change as a diff without writing anything',
    },
    ...selection,
    ...disabledFlag,
    ...ordinaryFlags,
    strict: flags.strict,
    watch: flags.watch,
    format: formatFlag('text', 'json', 'sarif', 'github'),
  },
  examples: [
    'inventory-script validate --strict',
    'inventory-script validate --fix --dry-run',
    'inventory-script validate --recursive inventories',
    'inventory-script validate --affected main...HEAD --format github',
  ],
  prints: printsByFormat({ json: 'json', sarif: 'json', github: 'verbatim' }),
  run(given, options) {
    const targets = targetsOf(given, options);
    const context = targets === undefined ? detectOrdinary(given, options) : given;
    if (targets === undefined && options.together)
      throw new Misuse('--together requires several inventories, or --recursive');
    const hasSelection = [...options.host, ...options.tag, ...options.service].length > 0;
    if (targets !== undefined && hasSelection)
      throw new Misuse('--host, --tag and --service only work for a single inventory');
    if (context.ordinary !== undefined && (hasSelection || options.fix))
      throw new Misuse('--fix, --host, --tag and --service only work for a typed inventory');
    if (options['dry-run'] && !options.fix) throw new Misuse('--dry-run requires --fix');
    if (options.fix && (options.watch || hasSelection))
      throw new Misuse('--fix cannot be used with --watch, --host, --tag or --service');
    const reading = readOpenOptions(context.system, options);
    const request = { ...context, ...selected(options), ...options, reading };
    const validate = async (system: System): Promise<CheckReport> =>
      targets === undefined
        ? await validateOne(system, request)
        : await validateSeveral(system, targets, request);
    if (options.fix)
      return runFix(
        context.system,
        { ...request, targets, isDryRun: options['dry-run'] },
        validate,
      );
    return watchedOrOnce(context.system, options.watch, async (system) =>
      checkResult(system, request, await validate(system)),
    );
  },
});

interface ValidateRequest extends CommandRequest, Selection {
  /** True to treat warnings as errors. */
  readonly strict: boolean;
  readonly together: boolean;
  readonly reading: OpenOptions;
}

async function validateOne(system: System, request: ValidateRequest): Promise<CheckReport> {
  const { environment, reading, strict } = request;
  if (environment?.typed.length === 0) {
    const opened = await openAnalysis(system).open(environment, reading);
    return validateEnvironment(ordinaryMember(system, environment), opened, strict);
  }
  const located = locateInventory(system, request);
  if (!located.ok) return { diagnostics: [located.error], lines: ['no inventory'] };
  return reportOf(
    displayName(system, located.value),
    withFileWarnings(
      system,
      validatePath(system, located.value, request),
      request.reading.playbookDir,
    ),
    request.strict,
  );
}

async function validateSeveral(
  system: System,
  targets: Targets,
  request: ValidateRequest,
): Promise<CheckReport> {
  const { reading, strict } = request;
  const inventories = await chooseInventories(system, targets, takeOrdinary(reading));
  const { members, paths } = inventories;
  const reports = [
    ...validateTyped(inventories, request),
    ...(members.length > paths.length
      ? await validateEnvironments(inventories, reading, strict)
      : []),
  ];
  const byName = new Map(reports.map((report) => [report.file, report]));
  return combineReports(
    inventories,
    members.flatMap(({ name }) => byName.get(name) ?? []),
  );
}

function validateTyped(
  { store, paths, allPaths }: Inventories,
  { strict, together, reading: { playbookDir } }: ValidateRequest,
): readonly InventoryReport[] {
  const validate = (path: string): Resolution =>
    withFileWarnings(
      store.system,
      validatePath(store.system, path, everything, { store }),
      playbookDir,
    );
  const nameOf = (path: string): string => displayName(store.system, path);
  // A clash is reported in the later of two inventories, so put the unaffected ones first: the
  // clash then appears in an affected one.
  const affected = new Set(paths);
  const unaffected = together ? allPaths.filter((path) => !affected.has(path)) : [];
  const validated = [...unaffected, ...paths].map((path) => ({
    file: nameOf(path),
    ...validate(path),
  }));
  const sound = validated.filter(({ valid }) => valid);
  const byName = new Map(sound.map((each) => [each.file, each]));
  const clashes = [
    findSharedSockets(store.system, byName, playbookDir),
    ...(together
      ? [
          findNameClashes(new Map(sound.map(({ file, resolved }) => [file, resolved]))),
          findLeakedVariables(store.system, byName, playbookDir),
        ]
      : []),
  ];
  return validated.slice(unaffected.length).map(({ file, diagnostics, ...resolution }) => {
    const warnings = clashes.flatMap((byFile) => byFile.get(file) ?? []);
    return reportOf(file, { ...resolution, diagnostics: [...diagnostics, ...warnings] }, strict);
  });
}

function reportOf(file: string, resolution: Resolution, strict: boolean): InventoryReport {
  const diagnostics = strict ? resolution.diagnostics.map(asError) : resolution.diagnostics;
  const { unverified } = resolution.resolved.withDisabled ?? resolution.resolved;
  const ofVaults = unverified
    ? [
        `${file}: required, and left to a vault that was not read: ${escapeControls(someNames(unverified))}; \`lint --vault-id\` checks that`,
      ]
    : [];
  return {
    file,
    diagnostics,
    lines: [...ofVaults, `${file}: ${summary(resolution, diagnostics)}`],
  };
}

function summary({ resolved, loaded }: Resolution, diagnostics: readonly Diagnostic[]): string {
  const { tags, services } = loaded.inventory;
  const errors = withSeverity(diagnostics, 'error').length;
  if (loaded.workspace.files.length === 0)
    return `NOT valid, cannot be read (${counted(errors, 'error')})`;
  const disabled = (resolved.withDisabled ?? resolved).hosts.length - resolved.hosts.length;
  const size = [
    counted(resolved.hosts.length, 'host') + (disabled === 0 ? '' : ` and ${disabled} disabled`),
    counted(tags.size, 'tag'),
    counted(services.size, 'service'),
  ];
  const counts = [counted(errors, 'error'), counted(diagnostics.length - errors, 'warning')];
  return `${size.join(', ')}: ${errors === 0 ? 'valid' : 'NOT valid'} (${counts.join(', ')})`;
}

function asError(diagnostic: Diagnostic): Diagnostic {
  return { ...diagnostic, severity: 'error' };
}

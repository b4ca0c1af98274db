/** Rules about the components of one service: paths, owners, templates, units, timeouts, references. */
import { posix } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { overridePath, unitFilePath } from '../model/claims.js';
import { checkLocal } from '../model/local-path.js';
import type { Components, Config, Name, Process } from '../model/inventory.js';
import { suggestName, unknownNameHelp, writeName } from '../../formats/yaml/advice.js';
import { isDurationText, maxDuration, nanosecondsOf } from '../../base/text/duration.js';
import { carriesTemplate } from '@inventory-script/jinja/template-markers';
import { checkOwners } from './accounts.js';
import { findCycles } from './cycles.js';
import { repeated } from './hosts.js';
import { checkPackage } from './packages.js';
import { checkTasks, checkValidate, checkWrittenPath } from './service-tasks.js';
import { checkSharedUnits } from './unit-owners.js';

const unitName = /^[A-Za-z0-9:_.\\][A-Za-z0-9:_.\\@-]{0,246}\.(?:service|timer|socket)$/;
const overrideName = /^[^/.\s][^/\s]*\.conf$/;
const controls = /\p{Cc}/u;

/** Checks the components of one service. */
export function checkComponents(components: Components): Diagnostic[] {
  const referable = referableIn(components);
  return [
    ...components.binaries.flatMap(checkPackage),
    ...components.configs.flatMap((config) => [
      ...checkPath(config),
      ...checkOwners(config),
      ...checkContent(config),
    ]),
    ...checkTasks(components),
    ...checkSharedUnits(components),
    ...components.processes.flatMap((process) => checkProcess(process, referable)),
    ...checkAfterCycles(components),
  ];
}

function checkPath({ path }: Config): Diagnostic[] {
  if (path === undefined) return [];
  const fault = faultOfPath(path.value);
  return fault === undefined
    ? []
    : [
        diagnostic('check/path', path.span, `\`${path.value}\` ${fault}`, {
          help: 'write an absolute file path such as `/etc/app.conf`',
        }),
      ];
}

function faultOfPath(path: string): string | undefined {
  if (!path.startsWith('/')) return 'is not absolute';
  if (controls.test(path)) return 'contains a control character';
  if (posix.normalize(path) === '/' || /\/\.{0,2}$/.test(path)) return 'is a folder, not a file';
  return undefined;
}

function checkContent(config: Config): Diagnostic[] {
  const { name, template, copy, validate } = config;
  if (template !== undefined && copy !== undefined)
    return [
      diagnostic('check/template', copy.span, `\`${name}\` has both \`template\` and \`copy\``, {
        related: [{ span: template, message: '`template` is set here' }],
        help: 'keep one of them',
      }),
    ];
  return [
    ...checkTemplate(config),
    ...(copy === undefined ? [] : checkWrittenPath('copy', copy)),
    ...(validate === undefined ? [] : checkValidate(validate)),
  ];
}

function checkTemplate({ name, template }: Config): Diagnostic[] {
  if (template === undefined) return [];
  const { file, inline } = template;
  if (file !== undefined && inline !== undefined) {
    return [
      diagnostic(
        'check/template',
        inline.span,
        `the template of \`${name}\` has both \`file\` and \`inline\``,
        {
          related: [{ span: file.span, message: '`file` is set here' }],
          help: 'keep one of them',
        },
      ),
    ];
  }
  if (file !== undefined) return checkLocal(file);
  return inline === undefined
    ? [
        diagnostic(
          'check/template',
          template,
          `the template of \`${name}\` has neither \`file\` nor \`inline\``,
        ),
      ]
    : [];
}

function checkProcess(
  process: Process,
  { complete, triggers, processes }: Referable,
): Diagnostic[] {
  return [
    ...checkUnit(process),
    ...checkTimeout(process),
    ...checkUnitFiles(process),
    ...[
      ...process.restartOn.map((trigger) => [trigger, 'restart_on'] as const),
      ...process.reloadOn.map((trigger) => [trigger, 'reload_on'] as const),
    ].flatMap(([reference, field]) =>
      checkReference(reference, `\`${field}\` of process \`${process.name}\``, triggers, complete),
    ),
    ...process.after.flatMap((predecessor) =>
      checkReference(predecessor, `\`after\` of process \`${process.name}\``, processes, complete),
    ),
    ...(['restartOn', 'reloadOn', 'after'] as const).flatMap((field) =>
      repeated(
        'check/repeated-reference',
        process[field],
        (name) => `process \`${process.name}\` lists \`${name}\` twice`,
      ),
    ),
  ];
}

/** The names that the processes of a service may refer to. */
interface Referable {
  /** False if some components could not be read, so an unknown name may still be valid. */
  readonly complete: boolean;
  readonly triggers: ReadonlySet<string>;
  readonly processes: ReadonlySet<string>;
}

function referableIn({ binaries, configs, processes, complete }: Components): Referable {
  return {
    complete,
    triggers: new Set([
      ...binaries.map(({ name }) => `binary.${name}`),
      ...configs.map(({ name }) => `config.${name}`),
    ]),
    processes: new Set(processes.map(({ name }) => name)),
  };
}

function checkReference(
  reference: Name,
  owner: string,
  declaredNames: ReadonlySet<string>,
  complete: boolean,
): Diagnostic[] {
  if (declaredNames.has(reference.name) || !complete) return [];
  return [
    diagnostic(
      'check/unknown-component',
      reference,
      `unknown component \`${reference.name}\` in ${owner}`,
      { help: unknownNameHelp(reference.name, declaredNames) },
    ),
  ];
}

function checkUnit({ unit }: Process): Diagnostic[] {
  if (unit === undefined) return [];
  const { value, span } = unit;
  if (!unitName.test(value))
    return [
      diagnostic(
        'check/unit',
        span,
        `\`${value}\` is not the name of a \`.service\`, \`.timer\` or \`.socket\` unit`,
        {
          help:
            unitName.test(`${value}.service`) && !value.includes('.')
              ? suggestName(value, `${value}.service`, { isCertain: true })
              : undefined,
        },
      ),
    ];
  if (!/@\.[a-z]+$/.test(value)) return [];
  return [
    diagnostic('check/unit', span, `\`${value}\` is a template unit, which cannot be started`, {
      help: `specify an instance, e.g. \`${value.replace('@', '@one')}\``,
    }),
  ];
}

function checkTimeout({ timeout }: Process): Diagnostic[] {
  if (timeout === undefined) return [];
  const nanoseconds = nanosecondsOf(timeout.value);
  if (nanoseconds !== undefined && nanoseconds > 0n) return [];
  const isTooLong = nanoseconds === undefined && isDurationText(timeout.value);
  return [
    isTooLong
      ? diagnostic('check/timeout', timeout.span, `the duration \`${timeout.value}\` is too long`, {
          help: `the maximum is \`${maxDuration}\``,
        })
      : diagnostic('check/timeout', timeout.span, `\`${timeout.value}\` is not a valid timeout`, {
          help: 'write a positive number with its unit, e.g. `5s`, `1m30s` or `300ms`',
        }),
  ];
}

function checkUnitFiles({ unit, unitFile, overrides }: Process): Diagnostic[] {
  const files: [Config, string | undefined][] = overrides.map((override) => [
    override,
    unit && overridePath(unit.value, override.name),
  ]);
  if (unitFile !== undefined) files.unshift([unitFile, unit && unitFilePath(unit.value)]);
  return [
    ...(unitFile?.absent === undefined
      ? []
      : [
          diagnostic('check/unit', unitFile.absent, 'the unit file of a process cannot be absent', {
            help: 'move the process to a service of its own, and assign that with `state: absent`',
          }),
        ]),
    ...overrides.flatMap((override) =>
      overrideName.test(override.name) &&
      !controls.test(override.name) &&
      !carriesTemplate(override.name)
        ? []
        : [
            diagnostic(
              'check/override-name',
              override,
              `\`${override.name}\` is not a plain \`*.conf\` file name`,
            ),
          ],
    ),
    ...files.flatMap(([config, path]) => [
      ...checkDerivedPath(config, path),
      ...checkOwners(config),
      ...checkContent(config),
    ]),
  ];
}

function checkDerivedPath({ path }: Config, derived: string | undefined): Diagnostic[] {
  if (path === undefined || derived === undefined || posix.normalize(path.value) === derived)
    return [];
  return [
    diagnostic(
      'check/path',
      path.span,
      `\`${path.value}\` is not the expected path of this unit file`,
      {
        help: writeName(path.value, derived, { suffix: ', or omit `path`' }),
      },
    ),
  ];
}

function checkAfterCycles({ processes }: Components): Diagnostic[] {
  const byName = new Map(processes.map((process) => [process.name, process]));
  return findCycles(byName.keys(), (name) => byName.get(name)?.after ?? []).map((cycle) =>
    diagnostic('check/process-cycle', cycle.span, `processes wait for each other: ${cycle.text}`),
  );
}

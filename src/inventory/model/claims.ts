/**
 * The resources that a service's components own on a host: packages, absolute paths and systemd
 * units (`docs/format.md`, "Services").
 */
import { posix } from 'node:path';
import type { Span } from '../../base/source/source.js';
import type { Components, Config, Process } from './inventory.js';

/** A component's ownership of one resource. */
export interface Claim {
  readonly kind: 'package' | 'path' | 'unit';
  /** Identifies the resource within its kind. */
  readonly key: string;
  /** The description of the resource in messages. */
  readonly resource: string;
  /** `binary.<name>`, `config.<name>` or `process.<name>`. */
  readonly component: string;
  readonly span: Span;
}

const systemDirectories = ['/etc', '/run', '/usr/lib', '/usr/local/lib', '/lib'].map(
  (prefix) => `${prefix}/systemd/system/`,
);

/** Returns every claim of a service, with components in source order. A shared unit is not claimed. */
export function claimsOf(components: Components): Claim[] {
  const shared = new Set(components.processes.map(({ shared, unit }) => shared && unit?.value));
  return resourcesOf(components).filter(({ kind, key }) => kind !== 'unit' || !shared.has(key));
}

/** Like `claimsOf`, with shared units. */
export function resourcesOf(components: Components): Claim[] {
  return [
    ...components.binaries.flatMap(({ name, type, package: owned }) =>
      type === undefined || owned === undefined
        ? []
        : [
            {
              kind: 'package' as const,
              key: `${type}:${owned.value}`,
              resource: `the ${type} package \`${owned.value}\``,
              component: `binary.${name}`,
              span: owned.span,
            },
          ],
    ),
    ...components.configs.flatMap((config) =>
      config.path === undefined
        ? []
        : pathClaims(
            config.path.value,
            `config.${config.name}`,
            config.path.span,
            !isAbsentDropIn(config),
          ),
    ),
    ...components.processes.flatMap(processClaims),
  ];
}

/** Removing a drop-in does not make a service the owner of its unit. */
function isAbsentDropIn({ absent, path }: Config): boolean {
  return absent !== undefined && path?.value.endsWith('.conf') === true;
}

/** Whether an absolute path is that of the unit's own file, in one of systemd's directories. */
export function isUnitFile(path: string, unit: string): boolean {
  const template = unit.replace(/@.*\./, '@.');
  return systemDirectories.some((directory) =>
    [directory + unit, directory + template].includes(posix.normalize(path)),
  );
}

/** The path of a unit file. */
export function unitFilePath(unit: string): string {
  return `/etc/systemd/system/${unit}`;
}

/** The path of a unit's drop-in file. */
export function overridePath(unit: string, name: string): string {
  return `/etc/systemd/system/${unit}.d/${name}`;
}

function processClaims(process: Process): Claim[] {
  const { unit } = process;
  if (unit === undefined) return [];
  const component = `process.${process.name}`;
  const files: [Config, string][] = process.overrides.map((override) => [
    override,
    overridePath(unit.value, override.name),
  ]);
  if (process.unitFile !== undefined) files.unshift([process.unitFile, unitFilePath(unit.value)]);
  return [
    unitClaim(unit.value, component, unit.span),
    ...files.flatMap(([config, path]) => pathClaims(path, component, config, false)),
  ];
}

function pathClaims(path: string, component: string, span: Span, withUnit: boolean): Claim[] {
  const key = posix.normalize(path);
  const unit = withUnit ? unitAt(key) : undefined;
  const claim: Claim = { kind: 'path', key, resource: `the path \`${key}\``, component, span };
  return unit === undefined ? [claim] : [claim, unitClaim(unit, component, span)];
}

function unitClaim(unit: string, component: string, span: Span): Claim {
  return { kind: 'unit', key: unit, resource: `the unit \`${unit}\``, component, span };
}

/** The unit that a file under a systemd system directory belongs to. */
function unitAt(path: string): string | undefined {
  const directory = systemDirectories.find((directory) => path.startsWith(directory));
  if (directory === undefined) return undefined;
  const [first = '', ...rest] = path.slice(directory.length).split('/');
  if (rest.length === 0) return first;
  return first.endsWith('.d') ? first.slice(0, -2) : rest.at(-1);
}

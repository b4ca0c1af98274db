/**
 * Checks that a service has components, either inline or in a file, and that no two components own
 * the same resource.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { type Claim, resourcesOf } from '../model/claims.js';
import { checkLocal } from '../model/local-path.js';
import type {
  Components,
  Inventory,
  SecretSource,
  Service,
  FileDefinitions,
} from '../model/inventory.js';
import { oncePerObject } from '../../base/data/memo.js';
import { findEntry } from '../../formats/yaml/node.js';
import { checkComponents } from './components.js';
import { taskFiles } from '../model/service-files.js';
import { variableLayers } from '../model/variable-layers.js';

/** Checks the definitions of services. A file that several services use is checked once. */
export function checkServices(services: Inventory['services']): Diagnostic[] {
  const checkedFiles = new Set<string>();
  return [...services.values()].flatMap((service) => {
    const diagnostics = [...checkFileOrInline(service), ...checkNotEmpty(service)];
    const shared = service.file === undefined ? undefined : service.components.path;
    if (shared !== undefined && checkedFiles.has(shared)) return diagnostics;
    if (shared !== undefined) checkedFiles.add(shared);
    return [...diagnostics, ...faultsOf(service.components)];
  });
}

/** Cached, because inventories that share a file also share its components. */
const faultsOf = oncePerObject((components: Service['components']) => [
  ...checkComponents(components),
  ...checkRepeatedResources(components),
]);

/** Ansible sets the size of batches before it reads the variables of any host. */
export function checkSerial(files: readonly FileDefinitions[]): Diagnostic[] {
  if (files.every(({ services }) => services.length === 0)) return [];
  return variableLayers(files)
    .flatMap((layer) => findEntry(layer, 'services_serial') ?? [])
    .map((entry) =>
      diagnostic(
        'check/ignored-variable',
        entry,
        '`services_serial` has no effect in an inventory: all hosts would change at once',
        {
          help: 'remove it, and pass it to `ansible-playbook` with `-e services_serial=…`',
          forGate: { cause: '`services_serial` only works with `-e`, and not in an inventory.' },
        },
      ),
    );
}

/** Checks that the file of each secret source is a local path. It does not have to exist. */
export function checkSecretSources(sources: ReadonlyMap<string, SecretSource>): Diagnostic[] {
  return [...sources.values()].flatMap((source) =>
    source.file === undefined ? [] : checkLocal(source.file),
  );
}

function checkFileOrInline(service: Service): Diagnostic[] {
  const [inline] = service.components.kinds;
  if (service.file === undefined || inline === undefined) return [];
  return [
    diagnostic(
      'check/service-file',
      inline,
      `service \`${service.name}\` has both \`file\` and \`${inline.name}\``,
      {
        related: [{ span: service.file.span, message: '`file` is set here' }],
        help: `move \`${inline.name}\` into the file, or remove \`file\``,
      },
    ),
  ];
}

function checkNotEmpty({ components, file, name, ...service }: Service): Diagnostic[] {
  const count =
    components.binaries.length +
    components.configs.length +
    components.processes.length +
    (components.roles?.length ?? 0) +
    taskFiles(components).size;
  if (count > 0 || !components.complete) return [];
  return [
    diagnostic(
      'check/empty-service',
      file?.span ?? service,
      `service \`${name}\` does not have any components`,
      {
        help: 'add at least one below `binaries`, `configs`, `processes` or `roles`',
      },
    ),
  ];
}

/**
 * Reports resources that have two owners. A config is allowed in the drop-in folder of the
 * service's own unit.
 */
function checkRepeatedResources(components: Components): Diagnostic[] {
  const first = new Map<string, Claim>();
  return resourcesOf(components).flatMap((claim) => {
    if (claim.kind === 'unit' && !claim.component.startsWith('process.')) return [];
    const key = `${claim.kind} ${claim.key}`;
    const before = first.get(key);
    if (before === undefined) first.set(key, claim);
    if (before === undefined || before.component === claim.component) return [];
    return [
      diagnostic(
        'check/repeated-resource',
        claim.span,
        `\`${claim.component}\` and \`${before.component}\` both own ${claim.resource}`,
        {
          related: [{ span: before.span, message: `\`${before.component}\` owns it here` }],
        },
      ),
    ];
  });
}

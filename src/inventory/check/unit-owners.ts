/** Rules about units that a service does not own. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isUnitFile } from '../model/claims.js';
import type { Components, Inventory, Process } from '../model/inventory.js';

/** Reports what only the owner of a unit may declare. */
export function checkSharedUnits(components: Components): Diagnostic[] {
  return components.processes.flatMap((process) => {
    const { name, shared, state, enabled } = process;
    if (shared === undefined) return [];
    return [
      ...(hasUnitFile(components, process) ? ['the unit file'] : []),
      ...(state === 'stopped' ? ['`state: stopped`'] : []),
      ...(enabled === false ? ['`enabled: false`'] : []),
    ].map((field) =>
      diagnostic(
        'check/unit',
        shared,
        `process \`${name}\` is shared, so its service cannot have ${field}`,
        {
          help: `leave ${field} to the owner of the unit, or remove \`shared\``,
        },
      ),
    );
  });
}

/** Warns once for each process of an absent service whose unit comes from elsewhere. */
export function checkRemovals({ tags, services }: Inventory): Diagnostic[] {
  if (services.size === 0) return [];
  const removals = new Map(
    [...tags.values()]
      .flatMap((tag) => tag.services.filter(({ state }) => state === 'absent'))
      .map((removal) => [removal.name, removal]),
  );
  return [...removals].flatMap(([name, removal]) => {
    const components = services.get(name)?.components;
    if (components?.complete !== true) return [];
    return components.processes.flatMap((process) => {
      const { unit, shared } = process;
      if (unit === undefined || shared !== undefined || mayBring(components, process)) return [];
      const message = `removing \`${name}\` stops and disables \`${unit.value}\`, which the service did not bring`;
      return diagnostic('check/foreign-unit', unit.span, message, {
        related: [{ span: removal, message: `\`${name}\` is absent here` }],
        help: 'add `shared: true` to the process to leave the unit running',
      });
    });
  });
}

/** Which units a package or a role brings is not known here, except for the ssh server. */
function mayBring(components: Components, process: Process): boolean {
  const { binaries, preTasks, roles = [] } = components;
  if (hasUnitFile(components, process)) return true;
  if (/^sshd?\.\w+$/.test(process.unit?.value ?? ''))
    return binaries.some((binary) => /^(?:openssh-server|ssh)$/.test(binary.package?.value ?? ''));
  return binaries.length + roles.length > 0 || preTasks !== undefined;
}

function hasUnitFile({ configs }: Components, { unit, unitFile }: Process): boolean {
  return (
    unitFile !== undefined ||
    configs.some(({ path }) => path && unit && isUnitFile(path.value, unit.value))
  );
}

/** Finds absent services whose units are shared by present services of the same host. */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import type { Inventory, Service, TagService } from '../model/inventory.js';
import type { ServiceFault } from './service-fault.js';

interface AssignedService {
  readonly service: Service;
  readonly tagService: TagService;
}

/** Whether any tag removes a service whose unit any service shares. Most inventories have none. */
export function hasSharedRemovals({ tags, services }: Inventory): boolean {
  const shared = new Set(
    [...services.values()].flatMap((service) =>
      listUnits(service, 'shared').map(({ value }) => value),
    ),
  );
  if (shared.size === 0) return false;
  return [...tags.values()].some((tag) =>
    tag.services.some(
      ({ name, state }) =>
        state === 'absent' &&
        listUnits(services.get(name), 'own').some(({ value }) => shared.has(value)),
    ),
  );
}

/** Returns one warning for each unit of an absent service and each present service that shares it. */
export function findSharedRemovals(assigned: readonly AssignedService[]): ServiceFault[] {
  const owners = new Map(
    assigned
      .filter(({ tagService }) => tagService.state === 'absent')
      .flatMap((owner) =>
        listUnits(owner.service, 'own').map(({ value }) => [value, owner] as const),
      ),
  );
  return assigned
    .filter(({ tagService }) => owners.size > 0 && tagService.state !== 'absent')
    .flatMap(({ service }) =>
      listUnits(service, 'shared').flatMap((unit) => {
        const owner = owners.get(unit.value);
        return owner === undefined ? [] : describeRemoval(owner, service, unit);
      }),
    );
}

interface Unit {
  readonly value: string;
  readonly span: Span;
}

function listUnits(service: Service | undefined, kind: 'own' | 'shared'): Unit[] {
  return (service?.components.processes ?? []).flatMap(({ unit, shared }) =>
    unit !== undefined && (shared === undefined) === (kind === 'own') ? unit : [],
  );
}

function describeRemoval(
  { service: owner, tagService: removal }: AssignedService,
  sharer: Service,
  unit: Unit,
): ServiceFault {
  return {
    key: `shared ${owner.name} ${sharer.name} ${unit.value} ${removal.start} ${removal.source.path}`,
    diagnose: (hosts) =>
      diagnostic(
        'resolve/shared-unit-removed',
        removal,
        `removing \`${owner.name}\` would stop \`${unit.value}\`, which \`${sharer.name}\` shares, on ${hosts}`,
        {
          related: [{ span: unit.span, message: `\`${sharer.name}\` shares it here` }],
          help: `make \`${sharer.name}\` absent too, or keep \`${owner.name}\``,
        },
      ),
  };
}

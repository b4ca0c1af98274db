/**
 * Assigns services to tag sets. Checks that no host gets a service twice, two services of equal
 * order, or two services that own the same resource. The checks run before `--service` is applied,
 * once per combination of competing services. Hosts that share a cause are listed in one error.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { claimsOf, type Claim } from '../model/claims.js';
import type { Inventory, Service, Tag, TagService } from '../model/inventory.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nameChain } from '../../base/text/name-chain.js';
import { createHostTally, type DescribeHosts, type HostTally } from './host-list.js';
import type { ServiceFault } from './service-fault.js';
import { findSharedRemovals, hasSharedRemovals } from './shared-removals.js';
import { includeChains, type TagSet } from './tag-sets.js';

/** A service of a host, and the tag that assigns it. */
export interface Assignment {
  readonly service: Service;
  readonly tagService: TagService;
  readonly tag: Tag;
}

/**
 * The selected hosts of a tag set: their names in file order, their listed tags and their services.
 */
export interface Members {
  readonly names: readonly string[];
  readonly listed: HostTags;
  readonly assigned: readonly Assignment[];
}

type HostTags = Parameters<typeof includeChains>[0];

const noAssignments: readonly Assignment[] = [];

/**
 * Returns the services of a tag set by ascending order. If one is assigned twice, the first counts.
 */
export function assignServices(
  { tags }: TagSet,
  services: Inventory['services'],
): readonly Assignment[] {
  if (services.size === 0) return noAssignments;
  const byService = new Map<Service, Assignment>();
  for (const tag of tags) {
    for (const tagService of tag.services) {
      const service = services.get(tagService.name);
      if (service !== undefined && !byService.has(service))
        byService.set(service, { service, tagService, tag });
    }
  }
  const assigned = [...byService.values()];
  return assigned.length < 2
    ? assigned
    : assigned.sort((a, b) => (a.service.order ?? 0) - (b.service.order ?? 0));
}

/** Reports all conflicting service assignments on the selected hosts. */
export function checkAssignments(
  members: ReadonlyMap<TagSet, Members>,
  inventory: Inventory,
  describeHosts: DescribeHosts,
): Diagnostic[] {
  const causes = new Map<
    string,
    { readonly hosts: HostTally; readonly diagnose: ServiceFault['diagnose'] }
  >();
  const bySet = new Map<string, ReturnType<typeof serviceConflicts>>();
  const contested = contestedServices(inventory);
  const mayRemoveShared = hasSharedRemovals(inventory);
  for (const [set, { names, listed, assigned }] of members) {
    if (assigned.length === 0) continue;
    const rivals =
      contested.size === 0
        ? noAssignments
        : assigned.filter((assignment) => contested.has(assignment.service));
    for (const fault of [
      ...duplicateAssignments(set, inventory, listed, assigned),
      ...rememberedFaults(rivals, bySet),
      ...(mayRemoveShared ? findSharedRemovals(assigned) : noFaults),
    ]) {
      const cause = causes.get(fault.key) ?? { hosts: createHostTally(), diagnose: fault.diagnose };
      causes.set(fault.key, cause);
      cause.hosts.add(names);
    }
  }
  return [...causes.values()].map(({ hosts, diagnose }) => diagnose(describeHosts(hosts)));
}

/**
 * Finds the only services that can conflict: those that share an order or a resource with another.
 */
function contestedServices({ services }: Inventory): ReadonlySet<Service> {
  const holders = new Map<string, Service>();
  const contested = new Set<Service>();
  for (const service of services.values()) {
    const keys = claimKeysOf(service.components);
    for (const key of service.order === undefined ? keys : [...keys, `order ${service.order}`]) {
      const holder = holders.get(key);
      if (holder === undefined) holders.set(key, service);
      else if (holder !== service) contested.add(holder).add(service);
    }
  }
  return contested;
}

const claimKeysOf = /* @__PURE__ */ oncePerObject((components: Service['components']) =>
  claimsOf(components).map(({ kind, key }) => `${kind} ${key}`),
);

function rememberedFaults(
  rivals: readonly Assignment[],
  faultsByServices: Map<string, readonly ServiceFault[]>,
): readonly ServiceFault[] {
  if (rivals.length < 2) return noFaults;
  const key = rivals.map((rival) => rival.service.name).join(' ');
  return memo(faultsByServices, key, () => serviceConflicts(rivals));
}

const noFaults: readonly ServiceFault[] = [];

function duplicateAssignments(
  { tags }: TagSet,
  inventory: Inventory,
  listed: HostTags,
  assigned: readonly Assignment[],
): readonly ServiceFault[] {
  if (!hasRepeated(tags, inventory, assigned)) return noFaults;
  const chainTo = includeChains(listed, inventory.tags);
  const describeTag = (tag: Tag): string => {
    const chain = chainTo(tag);
    return chain.length > 1 ? `\`${tag.name}\` (${nameChain(chain)})` : `\`${tag.name}\``;
  };
  const first = new Map<string, { tag: Tag; assignment: TagService }>();
  return tags.flatMap((tag) =>
    tag.services.flatMap((tagService) => {
      const before = first.get(tagService.name);
      if (before === undefined) first.set(tagService.name, { tag, assignment: tagService });
      if (before === undefined || !inventory.services.has(tagService.name)) return [];
      const [firstTag, secondTag] = [describeTag(before.tag), describeTag(tag)];
      const diagnose = (hosts: string): Diagnostic =>
        diagnostic(
          'resolve/duplicate-assignment',
          tagService,
          `tags ${firstTag} and ${secondTag} both assign the service \`${tagService.name}\`, on ${hosts}`,
          {
            related: [
              { span: before.assignment, message: `\`${before.tag.name}\` assigns it here` },
            ],
            help: 'assign it in only one of them',
          },
        );
      return [{ key: `twice ${firstTag} ${secondTag} ${tagService.name}`, diagnose }];
    }),
  );
}

/** Whether the tags assign any service more than once. */
function hasRepeated(
  tags: readonly Tag[],
  { services }: Inventory,
  assigned: readonly Assignment[],
): boolean {
  let assignmentCount = 0;
  for (const tag of tags)
    for (const { name } of tag.services) if (services.has(name)) assignmentCount++;
  return assignmentCount > assigned.length;
}

/** Finds services of one host that have the same order or own the same resource. */
function serviceConflicts(assigned: readonly Assignment[]): readonly ServiceFault[] {
  const orders = new Map<number, Service>();
  const owners = new Map<string, { service: Service; claim: Claim }>();
  const faults: ServiceFault[] = [];
  for (const { service } of assigned) {
    const equal = service.order === undefined ? undefined : orders.get(service.order);
    if (service.order !== undefined && equal === undefined) orders.set(service.order, service);
    if (equal !== undefined) faults.push(equalOrder(equal, service));
    const reported = new Set<string>();
    for (const claim of claimsOf(service.components)) {
      const key = `${claim.kind} ${claim.key}`;
      const owner = owners.get(key);
      if (owner === undefined) owners.set(key, { service, claim });
      else if (
        owner.service !== service &&
        !reported.has(`${owner.service.name}/${owner.claim.component} ${claim.component}`)
      ) {
        reported.add(`${owner.service.name}/${owner.claim.component} ${claim.component}`);
        faults.push(ownedTwice(owner, { service, claim }));
      }
    }
  }
  return faults;
}

function equalOrder(first: Service, second: Service): ServiceFault {
  return {
    key: `order ${first.name} ${second.name}`,
    diagnose: (hosts) =>
      diagnostic(
        'resolve/equal-service-order',
        second.orderSpan ?? second,
        `services \`${first.name}\` and \`${second.name}\` both have order ${second.order ?? 0}, on ${hosts}`,
        {
          related: [{ span: first.orderSpan ?? first, message: `\`${first.name}\` has it here` }],
          help: 'give each service of a host a different order',
        },
      ),
  };
}

function ownedTwice(
  first: { service: Service; claim: Claim },
  second: { service: Service; claim: Claim },
): ServiceFault {
  const firstOwner = `${first.service.name}/${first.claim.component}`;
  const secondOwner = `${second.service.name}/${second.claim.component}`;
  return {
    key: `own ${firstOwner} ${secondOwner}`,
    diagnose: (hosts) =>
      diagnostic(
        'resolve/ownership-conflict',
        second.claim.span,
        `\`${firstOwner}\` and \`${secondOwner}\` both own ${second.claim.resource}, on ${hosts}`,
        {
          related: [{ span: first.claim.span, message: `\`${firstOwner}\` owns it here` }],
          help: 'let only one service own it, or do not assign both services to the same host',
        },
      ),
  };
}

/**
 * Finds the hosts that `add_host` may create, and the later plays that select them. The inventory lacks such a host, so
 * `diff` compares those plays for a made-up one.
 *
 *     - {hosts: localhost, tasks: [add_host: {name: "{{ vm.ip }}", groups: new_vms}]}
 *     - {hosts: new_vms, roles: [base]}
 */
import { stringsIn } from '../../../analysis/playbooks/fields.js';
import { findLoop } from '../../../analysis/playbooks/tasks.js';
import { canCreate, type Created } from '../../../analysis/playbooks/run-time.js';
import type { PlayRun, Step } from '../../../analysis/traces/steps.js';
import { reachableFrom } from '../../../base/data/reachable.js';
import { compileGlob } from '../../../inventory/patterns/glob.js';

interface CreatedHost {
  /**
   * Its name and its groups, as the task writes them. In the example, these are the host `{{ vm.ip }}` and the group
   * `new_vms`.
   */
  readonly written: readonly Created[];
  /** The groups that have no template in their name. */
  readonly groups: readonly string[];
}

/**
 * The hosts that may be created before a play starts: one for each earlier `add_host` task, unless that task only puts
 * hosts of the inventory into groups.
 */
export function listCreatedBefore({ state, index, interpreter }: PlayRun): readonly CreatedHost[] {
  const isNewHost = (created: Created): boolean =>
    created.kind === 'host' && !interpreter.hosts.read().hosts.has(fixedNameOf(created) ?? '');
  // `joins` has the `group_by` and `add_host` tasks of the whole playbook, and `index` is the place of a play in it.
  return state.joins
    .filter(
      ({ step, written }) =>
        step.run.index < index && written.some(isNewHost) && !namesInventoryHosts(step),
    )
    .map(({ written }) => ({
      written,
      groups: written.flatMap((created) =>
        created.kind === 'group' ? (fixedNameOf(created) ?? []) : [],
      ),
    }));
}

/**
 * The name of a created host or group, unless it has a template. `parts` are the fixed texts around its templates:
 * `web-{{ id }}.lan` has two, and a plain name has one. `isOpen` means that the name has no fixed text at all.
 */
function fixedNameOf({ isOpen, patterns: [parts] }: Created): string | undefined {
  return !isOpen && parts?.length === 1 ? parts[0] : undefined;
}

/** Whether the task takes its names from the inventory, as with `loop: "{{ groups.web }}"`. */
function namesInventoryHosts({ task }: Step): boolean {
  const names = task?.args.entries.filter(({ key }) => /^(?:name|host|hostname)$/.test(key)) ?? [];
  const values = [...names, (task && findLoop(task)) ?? []].flat().map(({ value }) => value);
  // Matches one expression that starts with `groups`, `inventory_hostname` or a form of `play_hosts`.
  return stringsIn(values).some((text) =>
    /^\{\{\s*(?:groups|inventory_hostname|(?:ansible_)?play_hosts(?:_all)?)\b[^{]*\}\}$/.test(text),
  );
}

/** Whether the pattern of a play selects a created host. */
export function selectsCreated(run: PlayRun, { written }: CreatedHost): boolean {
  const inventory = run.interpreter.hosts.read();
  const isCreated = (name: string): boolean =>
    written.some(
      (created) =>
        canCreate(created, name) ||
        // With `groups: "{{ role }}"`, the group may have any name. It is assumed to be one that would otherwise select
        // no host: not `localhost`, not a host of the inventory, and not a group with members.
        (created.kind === 'group' &&
          created.isOpen &&
          name !== 'localhost' &&
          !inventory.hosts.has(name) &&
          inventory.membersOf(name).length === 0),
    );
  // A term is one name or glob of the pattern. It fits a created name, or a group that has one among its descendants.
  const fitsTerm = (term: string): boolean =>
    term === 'all' ||
    written.some((created) => compileGlob(term)(fixedNameOf(created) ?? '')) ||
    [...reachableFrom([term], (name) => inventory.groups.get(name)?.children)].some(isCreated);
  // The terms of `web:&eu:!old` are added, required and excluded.
  const { added, required, excluded } = run.listTerms();
  return added.some(fitsTerm) && required.every(fitsTerm) && !excluded.some(fitsTerm);
}

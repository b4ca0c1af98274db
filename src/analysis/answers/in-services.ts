/**
 * Finds the services of a typed inventory whose templates read a variable, such as a config with `{{ port }}`, for
 * `explain`. Services need no play, and see the values of the inventory. Each result is a `Look`: the value that one
 * host sees in one place, with the origin of that value and the reads of it.
 */
import { dirname } from 'node:path';
import { spanOf, type Span } from '../../base/source/source.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';
import type { Service, Template } from '../../inventory/model/inventory.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { readsIn, readsInTemplate } from '../playbooks/file-reads.js';
import { type Play } from '../playbooks/model.js';
import { mapAt, textAt } from '../playbooks/nodes.js';
import { mayReadByName, readsByName } from '../playbooks/reads.js';
import type { Plays } from '../traces/open-plays.js';
import { findThroughAliases } from './aliases.js';
import { lookInInventory, type Look, toReads } from './look.js';
import type { Keys } from './origins.js';
import { resolveDeclared } from '../../base/source/path-from.js';

/**
 * One look for each host and each of its services that reads the variable. `shown` is the inventory with its variables
 * files, and `keys` are the name of the variable and any keys below it.
 */
export function lookInServices(
  plays: Plays,
  shown: ResolvedInventory,
  keys: Keys,
): readonly Look[] {
  // If the user has named playbooks, the question is only about these.
  if (plays.project.isNamed || shown.hosts.every(({ services }) => services.length === 0))
    return [];
  return lookInInventory(shown, keys).flatMap((look) =>
    look.host.services.flatMap(({ service, tagService }): Look | [] => {
      if (tagService.state !== 'present') return [];
      // If no template reads the variable itself, one may read another variable that passes it on, which is `through`.
      const { readers, through } = findThroughAliases(
        plays.nameInAnsible(keys[0]),
        () => layersOf(look.host, shown.inventory),
        (name) => listTemplates(service).flatMap((template) => findReads(plays, template, name)),
      );
      if (readers.length === 0) return [];

      return {
        ...look,
        place: { ...inEveryRun, play: playOf(plays, service, look.host.host.name) },
        reads: toReads(readers, through),
      };
    }),
  );
}

/** A service runs whichever playbook is run. */
const inEveryRun = {
  role: undefined,
  playbook: '',
  index: 0,
  isCertain: true,
  isAlwaysRun: true,
  isHostless: false,
} as const;

/** The play that stands for the roles and task files of a service. A service without any gets an empty play. */
function playOf({ project, inventory }: Plays, service: Service, host: string): Play {
  return (
    project.plays.find((play) => play.service && play.name === service.name) ?? {
      name: service.name,
      node: mapAt(spanOf(service), []),
      folder: project.openFolder(dirname(inventory.path)),
      importVars: [],
      service: { hosts: new Set([host]) },
    }
  );
}

function listTemplates({ components: { configs, processes } }: Service): readonly Template[] {
  const ofUnits = processes.flatMap(({ unitFile, overrides }) =>
    [unitFile ?? [], overrides].flat(),
  );
  return [...configs, ...ofUnits].flatMap(({ template, absent }) =>
    template && !template.isLiteral && !absent ? template : [],
  );
}

/** The reads in a template, and in those that it includes. */
function findReads(
  { project, inventory }: Plays,
  template: Template,
  name: string,
): readonly Span[] {
  const { file, inline } = template;
  const included = findIncludedTemplates(inventory.files.system, template, {
    inventoryFolder: dirname(inventory.path),
    playbookFolder: inventory.readSettings(undefined).playbookFolder,
  });
  const paths = [
    ...(file ? [resolveDeclared(file)] : []),
    // Each include has the paths that were tried for it. If it was found, that is at the last of them.
    ...[...included.values()].flatMap(({ paths: tried }) => tried.slice(-1)),
  ];
  const inFiles = paths.flatMap((path) => project.files.readIf(path, mayReadByName(name)) ?? []);
  return [
    ...(inline ? [readsIn(textAt(inline.span, inline.value))] : []),
    ...inFiles.map(readsInTemplate),
  ].flatMap((reads) => readsByName(reads, name));
}

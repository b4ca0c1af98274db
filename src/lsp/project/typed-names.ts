/** Where the playbooks, roles and variables files of a project use a name of a typed inventory. */
import { listNamedTargets } from '../../analysis/playbooks/named-targets.js';
import type { Span } from '../../base/source/source.js';
import { hasWord } from '../../analysis/playbooks/word-search.js';
import { safeName, serviceGroup } from '../../inventory/model/safe-name.js';
import { isKeyMention, type Mention } from '../navigate/mentions.js';
import type { InventoryIndex } from '../session/analysis.js';
import { listReferences } from './definition.js';
import type { ProjectView } from './open-environment.js';
import type { Projects } from './projects.js';

/** The files of typed inventories are left out. A key counts where its variable is used in a file that has the key. */
export async function listInProjects(
  projects: Projects,
  mention: Mention,
  inventories: readonly InventoryIndex[],
  withDefinitions: boolean,
): Promise<readonly Span[]> {
  const typed = new Set(
    inventories.flatMap(({ drafts }) => drafts.map(({ source }) => source.path)),
  );
  const { kind, name, span } = mention;
  const open = (): Promise<readonly ProjectView[]> => projects.open(span.source.path);
  const isOutside = ({ source }: Span): boolean => !typed.has(source.path);
  if (isKeyMention(mention)) {
    const [variable, ...keys] = mention.path.owner === 'variable' ? mention.path.keys : [];
    const spans =
      typeof variable === 'string' ? listReferences(await open(), variable, withDefinitions) : [];
    return spans.filter(
      (own) => isOutside(own) && (keys.length === 0 || hasWord(own.source.text, name)),
    );
  }
  if (kind !== 'tag' && kind !== 'host' && kind !== 'service') return [];
  const names = kind === 'service' ? [serviceGroup(name)] : [name, safeName(name)];
  return (await open())
    .flatMap(({ project }) => listNamedTargets(project, [], (other) => names.includes(other)))
    .map((target) => target.span)
    .filter(isOutside);
}

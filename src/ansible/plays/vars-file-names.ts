/**
 * Decides which files the `vars_files` of a play load for a host. A name is evaluated if the inventory
 * and the play have all that it needs. Otherwise each file that fits its fixed text may apply.
 */
import { memo } from '../../base/data/memo.js';
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { rawOfData, rawOfNode } from '../../inventory/expr/convert.js';
import { render, templateAt, type Raw, type Scope } from '../../inventory/expr/expressions.js';
import { itemsOf, textOf } from '../playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { locate, type Located } from '../playbooks/locate-files.js';
import type { Play, Project } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';

/** A host as the inventory and the variables folders of a play describe it. */
export interface PlayHost {
  readonly name: string;
  /** Without `all`. */
  readonly groups: readonly string[];
  lookUp(name: string): Node | undefined;
}

/** The value of a variable after the sources of the earlier entries. */
type LookUp = (name: string, earlier: readonly VarsSource[]) => Node | 'uncertain' | undefined;

export function resolveVarsFiles(
  project: Project,
  play: Play,
  host: PlayHost,
  lookUp: LookUp,
): { readonly sources: readonly VarsSource[]; readonly gaps: readonly Gap[] } {
  const [sources, gaps]: [VarsSource[], Gap[]] = [[], []];
  const lookup = (name: string): Raw | undefined =>
    magicValue(project, play, host, name) ?? toRaw(name, lookUp(name, sources));
  for (const entry of itemsOf(nodeAt(play.node, 'vars_files'))) {
    // Of a nested list, Ansible loads the first file that exists.
    let condition: string | undefined;
    let gap: Gap | undefined;
    for (const node of itemsOf(entry)) {
      const written = textOf(node) ?? '';
      const name = isTemplated(written)
        ? (evaluateName(node, written, lookup) ?? written)
        : written;
      const { paths, isTemplated: isGuess } = locateOnce(project, play, name);
      if (isGuess) condition ??= `depending on \`${written}\``;
      const admitted = paths.filter((path) => project.files.admits(path));
      for (const from of admitted) sources.push({ kind: 'vars_files', from, condition });
      gap = admitted.length > 0 ? undefined : describeGap(node, name, paths.length > 0);
      if (paths.length > 0 && !isGuess) break;
    }
    if (gap !== undefined) gaps.push(project.files.note(gap.kind, gap.name, gap.span, gap.message));
  }
  return { sources, gaps };
}

const locations = new WeakMap<Play, Map<string, Located>>();

function locateOnce(project: Project, play: Play, name: string): Located {
  const place = { project, folder: play.folder, file: play.node.source.path };
  const byName = memo(locations, play, () => new Map<string, Located>());
  return memo(byName, name, () => locate(place, 'vars', name));
}

function describeGap(span: Node, name: string, exists: boolean): Gap {
  if (isTemplated(name))
    return {
      kind: 'templated',
      name,
      span,
      message: `\`${name}\` is a name that only a run decides`,
    };
  return exists
    ? { kind: 'outside', name, span, message: `\`${name}\` is outside the project` }
    : { kind: 'missing-file', name, span, message: `\`${name}\` does not exist` };
}

/** Each host and role evaluates a name again, so a name may do far less work than a value. */
const work: Scope['work'] = {
  refill: (budget) =>
    Object.assign(budget, {
      steps: 10_000,
      regexSteps: 50_000,
      characters: 200_000,
      visits: 200_000,
    }),
};

function evaluateName(
  span: Node,
  value: string,
  lookup: (name: string) => Raw | undefined,
): string | undefined {
  const template = templateAt({ value, span });
  const result = template.ok ? render(template.value, { lookup, work }) : undefined;
  return result?.kind === 'value' && typeof result.value === 'string' ? result.value : undefined;
}

function magicValue(project: Project, play: Play, host: PlayHost, name: string): Raw | undefined {
  if (name === 'inventory_hostname') return host.name;
  if (name === 'inventory_hostname_short') return host.name.split('.')[0];
  if (name === 'group_names') return rawOfData(host.groups.toSorted());
  if (name === 'playbook_dir') return play.folder.path;
  const [only, ...others] = project.inventoryFolders;
  return name === 'inventory_dir' && others.length === 0 ? only : undefined;
}

/** Facts and Ansible's own variables exist only in a run. A secret must not become part of a path. */
function toRaw(name: string, value: Node | 'uncertain' | undefined): Raw | undefined {
  const unknown = { kind: 'unknown', reason: name } as const;
  if (value === undefined)
    return /^(?:ansible_|inventory_|(?:hostvars|groups|vars)$)/.test(name) ? unknown : undefined;
  if (value === 'uncertain' || holdsRedacted(hidePlainSecrets(value, [name]))) return unknown;
  return rawOfNode(value);
}

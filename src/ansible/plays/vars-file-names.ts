/** Decides which files the `vars_files` of a play load for a host. */
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf, textOf } from '../playbooks/fields.js';
import { locateResolved, noteUnlocated, type Found } from '../playbooks/locate-files.js';
import type { Play, Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import type { NameScope, Resolver } from '../playbooks/resolve-name.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { memo, oncePerObject } from '../../base/data/memo.js';

/** `scopeAfter` gives what a name reads after the sources of the earlier entries. */
export function resolveVarsFiles(
  project: Project,
  play: Play,
  resolver: Resolver,
  scopeAfter: (earlier: readonly VarsSource[]) => NameScope,
): readonly VarsSource[] {
  const sources: VarsSource[] = [];
  const place = { project, folder: play.folder, file: play.node.source.path };
  for (const entry of itemsOf(nodeAt(play.node, 'vars_files'))) {
    // Of a nested list, Ansible loads the first file that exists.
    let condition: string | undefined;
    let [open, last]: (Gap | undefined)[] = [];
    for (const node of itemsOf(entry)) {
      const written = textOf(node) ?? '';
      const name = resolver.resolve(scopeAfter([...sources]), written, node);
      const located = memo(locations(play), `${name.reach} ${name.text}`, () =>
        locateResolved(place, 'vars', name),
      );
      const { paths, isKnown, isOutside } = located;
      if (!isKnown) condition ??= `depending on \`${written}\``;
      for (const from of paths) sources.push({ kind: 'vars_files', from, condition });
      last = noteUnlocated(project, located, { ...name, written }, node);
      if (name.reach === 'open') open ??= last;
      if (isKnown && (paths.length > 0 || isOutside === true)) break;
    }
    const gap = open ?? last;
    if (gap !== undefined) sources.push({ kind: 'vars_files', from: play.node, gap });
  }
  return sources;
}

const locations = oncePerObject((_play: Play) => new Map<string, Found>());

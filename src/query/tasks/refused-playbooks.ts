/** The playbooks of a host that Ansible refuses. Such a playbook runs no task, so its failure stands for all its plays. */
import { listRuns, type Catalog } from '../../analysis/catalog/catalog.js';
import { findRefusalsOfPlaybook } from '../../analysis/catalog/refused.js';
import type { Playbook } from '../../analysis/playbooks/model.js';
import { distinctGaps, type Gap } from '../../analysis/playbooks/project-files.js';
import type { JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import { loadPlaybook } from '../../analysis/playbooks/refusals/loaded-refusals.js';

export interface RefusedPlaybooks {
  /** Maps the path of each playbook to its refusals. */
  readonly refusals: ReadonlyMap<string, readonly JudgedRefusal[]>;
  /** The broken files that the playbooks load, also in plays for other hosts. */
  readonly gaps: readonly Gap[];
  /** Takes the path of a playbook that the interpreter runs. Returns the one in which its plays can start, if any. */
  readonly findRunner: (path: string) => string | undefined;
}

export function findRefusedPlaybooks(catalog: Catalog, host: string): RefusedPlaybooks {
  const { project } = catalog.plays;
  const { playbooks, isNamed } = project;
  const played = new Set(listRuns(catalog, host).map(({ play }) => play));
  const ofHost = playbooks.filter(({ plays }) => isNamed || plays.some((play) => played.has(play)));
  const refusals = new Map(
    ofHost
      .map((book) => [book.path, findRefusalsOfPlaybook(catalog.interpreter, book)] as const)
      .filter(([, list]) => list.length > 0),
  );
  const starts = (path: string): boolean =>
    !(refusals.get(path) ?? []).some(({ isCertain }) => isCertain);
  // Of a playbook and another that only imports it, the interpreter runs just one.
  const findWithSamePlays = (path: string): Playbook | undefined => {
    const { plays = [] } = playbooks.find((book) => book.path === path) ?? {};
    return playbooks.find(
      (other) =>
        starts(other.path) &&
        other.plays.length === plays.length &&
        other.plays.every((play, index) => play === plays[index]),
    );
  };
  return {
    refusals,
    gaps: distinctGaps(ofHost.flatMap((book) => loadPlaybook(project, book).gaps)),
    findRunner: (path) => (starts(path) ? path : findWithSamePlays(path)?.path),
  };
}

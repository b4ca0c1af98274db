/**
 * Finds the hosts that a new version of a role or collection may affect: those whose plays use it, whether or not it is
 * installed. For the collection `community.general`, these are the hosts of each play that has one of its roles, or a
 * text such as `community.general.ufw`. Conditions are not evaluated.
 */
import { basename } from 'node:path';
import { stringsIn } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listFilesOfScope } from '../../analysis/playbooks/reads.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { PlaySide } from '../plays/play-side.js';
import { listReachedHosts, sortHosts } from '../plays/side-users.js';
import type { VersionChange } from '../model/version-changes.js';
import { indexBy, unite } from '../model/lists.js';

export function findUsers(
  side: PlaySide,
  { type, name }: Pick<VersionChange, 'type' | 'name'>,
): Pick<VersionChange, 'hosts' | 'mayHaveMoreHosts'> {
  const plays = side.allPlays();
  const { project } = plays;
  const playsWithRole = indexRoles(project).get(`${type} ${name}`) ?? [];
  const playsWithMention = type === 'collection' ? (indexMentions(project).get(name) ?? []) : [];
  const hosts = listReachedHosts(side, plays, [...playsWithRole, ...playsWithMention]);
  return {
    hosts: sortHosts(side, hosts),
    // A collection whose roles no play uses is there for its plugins, which may have short names such as `ufw`.
    mayHaveMoreHosts: playsWithRole.length === 0 || hasComputedRoles(project),
  };
}

/** Whether a play includes a role by a templated name, which may be that of any role. */
const hasComputedRoles = oncePerObject((project: Project): boolean =>
  project.plays.some((play) =>
    contentsOf(project, play).gaps.some(({ kind, isRole }) => kind === 'templated' && isRole),
  ),
);

/**
 * Indexes the plays by the roles that they use. The key is `role NAME`, or `collection NAME` for a role of a
 * collection.
 */
const indexRoles = oncePerObject((project: Project) =>
  indexBy(project.plays, (play) => {
    // A play has one scope for itself, and one for each `use` of a role. `gaps` are the parts that could not be read.
    const { scopes, gaps } = contentsOf(project, play);
    const present = scopes.flatMap(({ use }) => use?.role ?? []);
    // The role `acme.web.nginx` belongs to the collection `acme.web`.
    const missing = gaps
      .filter(({ kind }) => kind === 'missing-role')
      .map(({ name }) => ({ name, collection: /^(\w+\.\w+)\./.exec(name)?.[1] }));
    return [...present, ...missing].map(({ name, collection }) =>
      collection === undefined ? `role ${basename(name)}` : `collection ${collection}`,
    );
  }),
);

/**
 * Indexes the plays by all words of the form `acme.web` in their files. Each may name a collection, as in a module, a
 * filter or the keyword `collections`.
 */
const indexMentions = oncePerObject((project: Project) => {
  const listWords = (text: string): readonly string[] => [...new Set(text.match(/\b\w+\.\w+/g))];
  const listInFile = oncePerKey((path): readonly string[] =>
    listWords(project.files.readIf(path)?.text ?? ''),
  );
  return indexBy(project.plays, (play) => {
    const { scopes } = contentsOf(project, play);
    const paths = unite(scopes, (scope) => listFilesOfScope(project, scope));
    return [...stringsIn([play.node], true).flatMap(listWords), ...paths.flatMap(listInFile)];
  });
});

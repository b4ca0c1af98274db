/**
 * Finds a newly used role that nothing can supply: it is not in Git, not installed, and not in the requirements.
 * Its author has probably forgotten `git add`, or misspelled it. A project that had such a role before gets
 * its roles in a way that we cannot see, and so gets no warning.
 */
import { join } from 'node:path';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { findAbsentSubmodule } from '../../ansible/files/absent-submodules.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import { listRoleFolders } from '../../analysis/playbooks/locations.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { type Gap, distinctGaps } from '../../analysis/playbooks/project-files.js';
import { mayBeSupplied } from '../../analysis/playbooks/role-supply.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import type { Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { PlaySide } from '../plays/play-side.js';
import { namesOf } from '../model/lists.js';

export const listUncommittedRoles = oncePerObject(
  (sides: Both<PlaySide>): readonly GateWarning[] => {
    const project = sides.new.project();
    const gaps = listUnsupplied(project);
    if (gaps.length === 0) return [];
    const old = sides.old.allPlays().project;
    if (listUnsupplied(old).length > 0) return [];
    // To remove a role that a play still uses is a failure, and is reported as one.
    const earlier = new Set(namesOf([...listRoles(old).installed, ...listMissing(old)]));
    const present = namesOf(listRoles(project).installed);
    return gaps
      .filter(({ name }) => !earlier.has(name))
      .map(({ name, span }) => ({
        code: 'lint/uncommitted-role',
        span: spanOf(span),
        subject: name,
        suggestion: nearest(name, present),
      }));
  },
);

/** The first use of each missing role that nothing can supply. */
function listUnsupplied(project: Project): readonly Gap[] {
  return distinctGaps(
    project.plays.flatMap((play) =>
      contentsOf(project, play).gaps.filter(
        (gap) => gap.kind === 'missing-role' && !mayExistElsewhere(project, play, gap),
      ),
    ),
  );
}

/** A name with a dot is one of Galaxy or of a collection, and an absolute path is outside the project. */
const plainName = /^\w[\w/-]*$/;

function mayExistElsewhere(project: Project, play: Play, gap: Gap): boolean {
  return (
    !plainName.test(gap.name) ||
    mayBeSupplied(project, play, gap) ||
    listRoleFolders(project.files.system, play.folder).some(
      (folder) => findAbsentSubmodule(project.files.all, join(folder, gap.name)) !== undefined,
    )
  );
}

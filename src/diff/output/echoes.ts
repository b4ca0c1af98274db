/** One cause is one entry. This drops the findings that only repeat another; `-v` and JSON keep them. */
import {
  findMissingName,
  findUncertainty,
  type ChangeHead,
  type Review,
  type ShownTask,
} from '../model/review.js';
import { listFailing } from './failures.js';
import type { Pool } from './pool.js';
import { isUnknown } from './unknowns.js';
import { listVariables } from './variable-entries.js';

export function withoutEchoes(pool: Pool): Pool {
  const missing = new Set(listFailing(pool).map((failing) => findMissingName(failing)?.name));
  const unloaded = new Set(pool.loadFailures.map(({ name }) => name));
  const unread = new Set(pool.tasks.filter(isUnknown).map(({ name }) => name));
  const handed = pool.tasks
    .flatMap((task) => findUncertainty(task, 'unread part') ?? [])
    .flatMap(({ absence, handedBy, mayRead }) => (absence && handedBy.length > 0 ? mayRead : []));
  const named = new Set([...unloaded, ...handed]);
  const isOfConnection = createConnectionTest(pool);
  return {
    ...pool,
    reviews: pool.reviews.map((review) => ({
      ...review,
      changes: {
        ...withoutRemovals(review.changes, missing),
        others: review.changes.others.filter(
          ({ subject, name }) => subject !== 'file' || !unread.has(name),
        ),
      },
    })),
    tasks: pool.tasks.filter(
      (task) => !isOfConnection(task) && !(isUnknown(task) && unloaded.has(task.name ?? '')),
    ),
    doubts: pool.doubts.filter(
      (doubt) => doubt.kind !== 'uncompared-file' || !named.has(doubt.uncompared.file),
    ),
  };
}

/** "Fails" says that these names are no longer defined. */
function withoutRemovals(
  changes: Review['changes'],
  names: ReadonlySet<string | undefined>,
): Review['changes'] {
  const isNews = ({ action, name, keys: [variable = name] }: ChangeHead): boolean =>
    action !== 'removed' || !names.has(variable);
  const variables = changes.variables
    .map((group) => ({ ...group, changes: group.changes.filter(isNews) }))
    .filter((group) => group.changes.length > 0);
  return { ...changes, variables, notices: changes.notices.filter(isNews) };
}

/** Returns a test for the plays of which only a variable such as `ansible_host` changes, whose own entry says so. */
function createConnectionTest(pool: Pool): (task: ShownTask) => boolean {
  const shown = new Set(
    listVariables(pool)
      .flatMap(({ change, hosts }) => [
        { name: change.name, hosts },
        ...(change.derived?.results ?? []),
      ])
      .flatMap(({ name, hosts }) =>
        name.startsWith('ansible_') ? hosts.map((host) => `${host} ${name}`) : [],
      ),
  );
  return ({ kind, status, lines, hosts }) =>
    kind === 'play' &&
    status === 'changed' &&
    hosts.length > 0 &&
    lines.every(
      ({ key }) => key !== undefined && hosts.every((host) => shown.has(`${host} ${key}`)),
    );
}

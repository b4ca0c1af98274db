/** What a CI job has checked out. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

export const git = (...args) => spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity });

/**
 * With a `path`, actions/checkout clones below the workspace. Returns the one clone that has all the inventories, or
 * undefined if there is none, or if the workspace is in a clone itself.
 */
export function findCheckoutBelow(workspace, inventories) {
  if (findTop(workspace) !== undefined) return undefined;
  const tops = new Set(
    inventories
      .map((path) => resolve(workspace, path))
      .flatMap((path) =>
        path === workspace
          ? readdirSync(path).flatMap((name) => findTop(join(path, name)) ?? [])
          : findTop(path),
      ),
  );
  const [top] = tops;
  return tops.size === 1 && top?.startsWith(`${workspace}/`) ? top : undefined;
}

/** The outermost clone around a path, since a submodule is part of its repository. */
function findTop(path) {
  const outer = path === dirname(path) ? undefined : findTop(dirname(path));
  return outer ?? (existsSync(join(path, '.git')) ? path : undefined);
}

/** A pull request whose origin is not known counts as one from a fork. */
export function isFromFork(env) {
  if (env.GITHUB_ACTIONS !== 'true')
    return env.CI_MERGE_REQUEST_SOURCE_PROJECT_ID !== env.CI_MERGE_REQUEST_PROJECT_ID;
  if (!env.GITHUB_BASE_REF) return false;
  const event = env.GITHUB_EVENT_PATH
    ? JSON.parse(readFileSync(env.GITHUB_EVENT_PATH, 'utf8'))
    : {};
  return event.pull_request?.head?.repo?.full_name !== env.GITHUB_REPOSITORY;
}

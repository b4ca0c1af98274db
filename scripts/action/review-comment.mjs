/** Keeps one comment up to date on a GitHub pull request or a GitLab merge request. */
import { createHash, scryptSync } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { isFromFork } from './checkout.mjs';
import { RequestFailure, read, request } from './review-api.mjs';

const pageSize = 100;
/** Before each new attempt, in milliseconds. They are long, so that a comment which the server is still creating is found. */
const defaultPauses = [10_000, 20_000];

/** Returns the comment endpoints of the job's pull or merge request, if it has one. */
export function reviewOf(env) {
  if (env.GITHUB_ACTIONS === 'true' && env.PULL_REQUEST) {
    const issues = `/repos/${env.GITHUB_REPOSITORY}/issues`;
    return {
      env,
      api: env.GITHUB_API_URL,
      token: env.INPUT_TOKEN,
      comments: `${issues}/${env.PULL_REQUEST}/comments`,
      updateOf: (id) => ['PATCH', `${issues}/comments/${id}`],
      ifDenied:
        env.GITHUB_EVENT_NAME === 'pull_request' && isFromFork(env)
          ? 'a request from a fork gets a token that cannot write, so see the summary of the job'
          : 'the job needs the permission `pull-requests: write`',
    };
  }
  if (!env.CI_MERGE_REQUEST_IID) return undefined;
  const notes = `/projects/${env.CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${env.CI_MERGE_REQUEST_IID}/notes`;
  return {
    env,
    api: env.CI_API_V4_URL,
    token: env.INVENTORY_SCRIPT_TOKEN,
    comments: notes,
    updateOf: (id) => ['PUT', `${notes}/${id}`],
    ifDenied:
      isFromFork(env) && env.CI_PROJECT_ID !== env.CI_MERGE_REQUEST_PROJECT_ID
        ? 'the pipeline of a fork does not get the variable INVENTORY_SCRIPT_TOKEN of your project'
        : 'set INVENTORY_SCRIPT_TOKEN to an access token with the scope `api`',
  };
}

/**
 * Updates the comment of this job. `subject` and `secrets` are the inputs that distinguish it from other jobs.
 * Creates the comment if it does not exist and there are changes. Rejects if the server refuses a request, or keeps failing.
 */
export async function updateComment(
  review,
  { subject, secrets, text, hasChanges },
  pauses = defaultPauses,
) {
  if (!/^[!-~]+$/.test(review.token ?? ''))
    throw new RequestFailure('the token is missing or malformed', { kind: 'denied' });
  // Everyone can read the marker, so it must not let them try passwords quickly.
  const salt = `${review.comments}\n${subject}`;
  const hash = secrets
    ? scryptSync(secrets, salt, 6)
    : createHash('sha256').update(subject).digest();
  const digest = hash.toString('hex').slice(0, 12);
  const marker = `<!-- inventory-script diff ${digest} -->`;
  const body = `${marker}\n${text}`;
  await persist(() => writeComment(review, { marker, body, hasChanges }), pauses);
}

/** Says why `updateComment` has failed, and what to do. */
export function explainFailure(review, { message, kind, help }) {
  const advice = {
    passing: 'an earlier comment may be out of date, so run the job again',
    denied: review.ifDenied,
    lasting: help,
  }[kind];
  return advice === undefined ? message : `${message}; ${advice}`;
}

/** Repeats `attempt` after each of the pauses, or after a rate limit has ended, as long as its failure may pass. */
async function persist(attempt, [pause, ...later]) {
  try {
    await attempt();
  } catch (error) {
    if (error.kind !== 'passing' || pause === undefined) throw error;
    await setTimeout(error.pause ?? pause);
    await persist(attempt, later);
  }
}

/** A server may create a comment and still answer 502, so each attempt first looks for the comment. */
async function writeComment(review, { marker, body, hasChanges }) {
  const previous = await findComment(review, marker);
  if (previous !== undefined) await request(review, review.updateOf(previous.id), { body });
  else if (hasChanges) await request(review, ['POST', review.comments], { body });
}

/** Finds the previous comment. Anyone can copy the marker, so the author must match too. */
async function findComment(review, marker) {
  const selfId = await findSelf(review);
  const isSelf = (author) =>
    selfId === undefined ? author?.type === 'Bot' : author?.id === selfId;
  for (let page = 1; ; page++) {
    const path = `${review.comments}?per_page=${pageSize}&page=${page}`;
    const { value: comments, header } = await read(review, path, Array.isArray);
    const comment = comments.find(
      ({ body, user, author }) => body?.startsWith(marker) && isSelf(user ?? author),
    );
    // GitLab removes hidden notes after it has cut a page, so a short page need not be the last.
    const hasNext = /rel="next"/.test(header('link') ?? '') || Boolean(header('x-next-page'));
    if (comment !== undefined || (!hasNext && comments.length < pageSize)) return comment;
  }
}

/** Undefined for the token of a GitHub workflow, which belongs to a bot that cannot look itself up. */
async function findSelf(review) {
  try {
    return (await read(review, '/user', (user) => user?.id !== undefined)).value.id;
  } catch (error) {
    if (error.kind !== 'denied') throw error;
    return undefined;
  }
}

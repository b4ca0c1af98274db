/** Keeps one comment up to date on a GitHub pull request or a GitLab merge request. */
import { createHash, scryptSync } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

const { AbortSignal, fetch } = globalThis;
const pageSize = 100;
const timeoutMilliseconds = 30_000;
/** Before each new attempt, in milliseconds. They are long, so that a comment which the server is still creating is found. */
const defaultPauses = [10_000, 20_000];

/** Returns the comment endpoints of the job's pull or merge request, if it has one. */
export function reviewOf(env) {
  if (env.GITHUB_ACTIONS === 'true' && env.PULL_REQUEST) {
    const issues = `/repos/${env.GITHUB_REPOSITORY}/issues`;
    return {
      api: env.GITHUB_API_URL,
      token: env.INPUT_TOKEN,
      comments: `${issues}/${env.PULL_REQUEST}/comments`,
      updateOf: (id) => ['PATCH', `${issues}/comments/${id}`],
      help: 'the job needs the permission `pull-requests: write`',
    };
  }
  if (!env.CI_MERGE_REQUEST_IID) return undefined;
  const notes = `/projects/${env.CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${env.CI_MERGE_REQUEST_IID}/notes`;
  return {
    api: env.CI_API_V4_URL,
    token: env.INVENTORY_SCRIPT_TOKEN,
    comments: notes,
    updateOf: (id) => ['PUT', `${notes}/${id}`],
    help: 'set INVENTORY_SCRIPT_TOKEN to an access token with the scope `api`',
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
  if (!/^[!-~]+$/.test(review.token ?? '')) throw new Error('the token is missing or malformed');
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

/** Repeats `attempt` after each of the pauses, as long as it fails with a passing fault. */
async function persist(attempt, [pause, ...later]) {
  try {
    await attempt();
  } catch (error) {
    if (!error.isPassing || pause === undefined) throw error;
    await setTimeout(pause);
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
  // The token of a GitHub workflow belongs to a bot, which cannot look itself up.
  const self = await request(review, ['GET', '/user']).catch((error) => {
    if (error.isPassing) throw error;
  });
  const isSelf = (author) => (self === undefined ? author?.type === 'Bot' : author?.id === self.id);
  for (let page = 1; ; page++) {
    const comments = await request(review, [
      'GET',
      `${review.comments}?per_page=${pageSize}&page=${page}`,
    ]);
    const comment = comments.find(
      ({ body, user, author }) => body?.startsWith(marker) && isSelf(user ?? author),
    );
    if (comment !== undefined || comments.length < pageSize) return comment;
  }
}

/** The error has `isPassing` if the same request may succeed later. */
async function request({ api, token }, [method, path], payload) {
  const failure = (reason, isPassing) =>
    Object.assign(new Error(`${method} ${path} failed ${reason}`), { isPassing });
  let response, text;
  try {
    response = await fetch(api + path, {
      method,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: payload && JSON.stringify(payload),
      signal: AbortSignal.timeout(timeoutMilliseconds),
    });
    text = await response.text();
  } catch (error) {
    throw failure(`without an answer (${error.message})`, true);
  }
  const { ok, status } = response;
  if (!ok) throw failure(`with status ${status}`, status >= 500 || [408, 429].includes(status));
  return JSON.parse(text);
}

/**
 * Runs the checks, writes the reports and posts the review comment for `action.yml` and
 * `templates/gitlab.yml`. Reads their inputs from `INPUT_*` variables, and exits with the highest
 * exit code of the checks.
 */
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { git } from './checkout.mjs';
import { files, findFormats, input, isOrdinary, linesOf, pathOf, requirements } from './inputs.mjs';
import { installRequirements } from './install-requirements.mjs';
import { explainFailure, reviewOf, updateComment } from './review-comment.mjs';
import { describePublic, joinChecks, withoutPrivate } from './sarif.mjs';

const program = fileURLToPath(new URL('../../bin/inventory-script', import.meta.url));
const { env } = process;
const isGithub = env.GITHUB_ACTIONS === 'true';

const inventories = files.map((file) => `--inventory=${file}`);
const playbooks = linesOf('PLAYBOOK').map((path) => `--playbook=${pathOf(path)}`);
const extraVars = linesOf('EXTRA_VARS').map(
  (value) => `--extra-vars=${value.startsWith('@') ? `@${pathOf(value.slice(1))}` : value}`,
);
const onHosts = ['files', 'tasks'].flatMap((name) =>
  input(name.toUpperCase()) === 'true' ? `--${name}` : [],
);
const withoutHosts = input('WITHOUT_HOSTS') === 'true' ? ['--without-hosts'] : [];
const playFlags = new Map([
  ['lint', [...playbooks, ...extraVars, ...withoutHosts]],
  [
    'diff',
    [
      ...(input('ALL_PLAYBOOKS') === 'true' ? ['--all-playbooks'] : playbooks),
      ...extraVars,
      ...onHosts,
      ...withoutHosts,
    ],
  ],
]);
/** For an ordinary inventory, `lint` reports all that `validate` does, and its unused files. */
const validate = isOrdinary ? 'lint' : 'validate';
const strict = input('STRICT') === 'true' ? ['--strict'] : [];
/** The log may be public, so it gets no message about an inventory that is kept out of Git. */
const { hasTyped, needsAnsible, hasPrivate } = await findFormats();
const annotations = isGithub && !hasPrivate ? ['--format', 'github'] : [];
const withheld =
  'The messages are not printed, because they could show an inventory that is kept out of Git. Run the command locally to read them.';
const flagsByCheck = new Map([
  ['validate', [...strict, ...annotations]],
  ['lint', [...strict, ...annotations]],
  ['format', ['--check', ...annotations]],
  ['doctor', strict],
]);

if (!['', 'true', 'false'].includes(input('FILES')))
  log('warning', '`files` must be true or false; to name inventories, use `file`');
if (input('REQUIREMENTS') !== '')
  env.INVENTORY_SCRIPT_GALAXY_DIR = installRequirements(requirements, findTarget(), (message) =>
    log('warning', message),
  );
const gate = chooseGate();
const { range, selectsAffected = false } = findChange() ?? {};
const checks = input('CHECKS')
  .split(/[\s,]+/)
  .filter(Boolean)
  .map((check) => (check === 'validate' ? validate : check));
const exitCodes = [...new Set(checks)].map(runCheck);
if (gate === '') exitCodes.push(runDefaultGate());
else if (gate !== 'none') exitCodes.push(runGate(gate));
if (input('SARIF') !== '') exitCodes.push(writeSarif(pathOf(input('SARIF'))));
if (input('REPORT') !== '') exitCodes.push(writeReport(pathOf(input('REPORT'))));
if (range !== undefined && input('COMMENT') === 'true') await comment();
if (input('COMMENT') === 'true' && env.CI_OPEN_MERGE_REQUESTS && !env.CI_MERGE_REQUEST_IID)
  log(
    'warning',
    'a branch pipeline writes no comment; enable merge request pipelines in `workflow:rules`',
  );
process.exitCode = Math.max(0, ...exitCodes);

function run(args, output) {
  const ofPlays = playFlags.get(args[0]) ?? [];
  return runProgram([...args, '--recursive', ...inventories, ...ofPlays], output);
}

function runProgram(args, output) {
  return spawnSync(process.execPath, [program, ...args], {
    // Progress goes straight to the log, and stays out of the messages that are collected.
    stdio: ['ignore', output, output, 2],
    env: { ...env, INVENTORY_SCRIPT_PROGRESS_FD: '3' },
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
}

/** The checks report errors in inventories; this step only fails if no report was written. */
function writeReport(folder) {
  // A report on a private inventory is thrown away, but a failure to write it fails the job like any other.
  const target = hasPrivate ? mkdtempSync(join(tmpdir(), 'inventory-report-')) : folder;
  const { stdout, stderr } = run(['report', `--index=${target}`], 'pipe');
  if (hasPrivate) {
    rmSync(target, { recursive: true, force: true });
    log(
      'warning',
      'no report is published, because it would show an inventory that is kept out of Git',
    );
  }
  if (stdout !== '') return 0;
  if (hasTyped || isOrdinary || !needsAnsible)
    return fail(`the report was not written${explain(stderr)}`);
  log('warning', 'no report was written; name one environment in `file` or in `ansible.cfg`');
  return 0;
}

function runCheck(check) {
  const flags = flagsByCheck.get(check);
  if (flags === undefined)
    return fail(`unknown check ${check}; expected ${[...flagsByCheck.keys()].join(', ')}`);
  console.log(`inventory-script ${check}`);
  // A change of a play or role can cause a finding in any inventory.
  const checksAll = !selectsAffected || (check === 'lint' && playbooks.length > 0);
  const args = [check, ...flags, ...(checksAll ? [] : [`--affected=${range}`])];
  if (!hasPrivate) return run(args, 'inherit').status ?? 1;
  const hasSarif = check !== 'doctor';
  const { status, stdout } = run(hasSarif ? [...args, '--format', 'sarif'] : args, 'pipe');
  const findings = hasSarif && stdout !== '' ? describePublic(JSON.parse(stdout)) : [];
  printVerbatim([...findings, `The exit code is ${status}. ${withheld}`].join('\n'));
  return status ?? 1;
}

/** The value of `fail-on`. It stays empty only for a request, which then gets the default gate. */
function chooseGate() {
  if (input('FAIL_ON') !== '') return input('FAIL_ON');
  return findTarget() && input('BASE') !== 'none' ? '' : 'none';
}

/** Fails only for a new failure. It checks what it can without the hosts, and warns of what it cannot compare. */
function runDefaultGate() {
  if (range === undefined) {
    log(
      'warning',
      'the request was not checked for new failures, because its base or its commits are missing',
    );
    return 0;
  }
  const flags = withoutHosts.length > 0 ? [] : ['--without-hosts'];
  const status = printGate('failure', flags);
  if (status === 0) return 0;
  // One inventory that cannot be compared hides the verdict on the others behind the exit code 2.
  const json = status === 1 ? '' : diffForGate('failure', [...flags, '--json']).stdout;
  if (status === 1 || (json !== '' && JSON.parse(json).gate === 'fails')) return stop('failure');
  log('warning', 'not every inventory could be checked for new failures; see the log');
  return 0;
}

/** A level that the user has asked for. A request must not pass because it could not be compared. */
function runGate(failOn) {
  if (failOn !== 'failure' && failOn !== 'warning')
    return fail('`fail-on` must be failure, warning or none');
  if (range === undefined) {
    if (findTarget() || env.CI_MERGE_REQUEST_IID)
      return fail(
        '`fail-on` cannot compare the request, because its base or its commits are missing',
      );
    if (env.CI_OPEN_MERGE_REQUESTS)
      log(
        'warning',
        '`fail-on` compares nothing in a branch pipeline; enable merge request pipelines in `workflow:rules`',
      );
    return 0;
  }
  const status = printGate(failOn, []);
  if (status === 0) return 0;
  if (status === 1) return stop(failOn);
  return fail(
    '`fail-on` could not compare every inventory; if the hosts are not in Git, set `without-hosts` to true',
  );
}

function diffForGate(failOn, flags) {
  return run(['diff', '--git', range, `--fail-on=${failOn}`, ...flags], 'pipe');
}

/**
 * Runs the gate, prints its review, and returns its exit code. A log can have more readers than the repository, so it
 * gets what a comment would. Markdown does not read a private inventory, whose review is not printed anyway.
 */
function printGate(failOn, flags) {
  console.log(`inventory-script diff --fail-on ${failOn}`);
  const format = hasPrivate ? [] : ['--markdown'];
  const { status, stdout, stderr } = diffForGate(failOn, [...flags, ...format]);
  printVerbatim(hasPrivate ? withheld : stdout + stderr);
  return status;
}

function stop(failOn) {
  const orWarns = failOn === 'warning' ? ', or there is a new warning' : '';
  log('error', `a playbook, task or file newly fails${orWarns}; see the log`);
  return 1;
}

/** Keeps GitHub from taking a line of the repository for a workflow command. */
function printVerbatim(text) {
  const token = randomUUID();
  console.log(isGithub ? `::stop-commands::${token}\n${text}\n::${token}::` : text);
}

/** Always covers all inventories: code scanning treats alerts that are missing from the file as fixed. */
function writeSarif(path) {
  // `lint` reports all that `validate` does.
  const commands = [[checks.includes('lint') ? 'lint' : validate, ...strict]];
  if (checks.includes('format')) commands.push(['format', '--check']);
  const outputs = commands.map((command) => run([...command, '--format', 'sarif'], 'pipe'));
  const failed = outputs.find(({ stdout }) => stdout === '');
  if (failed !== undefined) return fail(`the SARIF file was not written${explain(failed.stderr)}`);
  const sarif = joinChecks(outputs.map(({ stdout }) => stdout));
  try {
    mkdirSync(dirname(path), { recursive: true });
    const published = hasPrivate ? withoutPrivate(sarif) : sarif;
    writeFileSync(path, `${JSON.stringify(published, undefined, 2)}\n`);
    return 0;
  } catch (error) {
    return fail(`the SARIF file was not written: ${error.message}`);
  }
}

/** The revision that a pull or merge request is to be merged into. */
function findTarget() {
  return isGithub
    ? env.GITHUB_BASE_REF && `origin/${env.GITHUB_BASE_REF}`
    : env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA || env.CI_MERGE_REQUEST_DIFF_BASE_SHA;
}

/** Returns the Git range `BASE...HEAD`, if it is known, and whether only the inventories that it affects are checked. */
function findChange() {
  const base = input('BASE') || findTarget();
  if (!base || base === 'none') return undefined;
  if (lacksPullRequest(base)) {
    log(
      'warning',
      'the checkout does not have the commits of the pull request, so they are not checked and no comment is written; under `pull_request_target`, set `ref` of actions/checkout to the head of the request, and for a fork also `allow-unsafe-pr-checkout`',
    );
    return undefined;
  }
  // Such an inventory is always checked, so only the comment and the gate need the history.
  if (isOrdinary && input('COMMENT') !== 'true' && gate === 'none') return undefined;
  const affected = isOrdinary
    ? undefined
    : runProgram(['affected', ...inventories, `${base}...HEAD`], 'pipe');
  if (affected?.status === 0) return { range: `${base}...HEAD`, selectsAffected: true };
  // `affected` also fails in a project without an inventory, which still gets its comment.
  const history = git('merge-base', '--end-of-options', base, 'HEAD');
  if (history.status === 0) return { range: `${base}...HEAD` };
  const { stderr } = affected ?? history;
  log(
    'warning',
    `the changes since ${base} are unknown, so all inventories are checked and no comment is written; if its history is missing, fetch it (${isGithub ? 'fetch-depth' : 'GIT_DEPTH'}: 0)${explain(stderr)}`,
  );
  return undefined;
}

/** Under `pull_request_target`, the default checkout is `GITHUB_SHA`, which is a commit of the base repository. */
function lacksPullRequest(base) {
  if (!isGithub || !env.GITHUB_EVENT_NAME?.startsWith('pull_request')) return false;
  const isPartOf = (commit) =>
    git('merge-base', '--is-ancestor', '--end-of-options', 'HEAD', commit).status === 0;
  return (
    isPartOf(base) ||
    (env.GITHUB_EVENT_NAME === 'pull_request_target' && isPartOf(env.GITHUB_SHA ?? base))
  );
}

/**
 * Posts the diff as a comment. A failure is only a warning, because tokens for forks are read-only.
 */
async function comment() {
  const { status, stdout, stderr } = run(['diff', '--git', range, '--markdown'], 'pipe');
  const isIncomplete = stdout.endsWith('\n<!-- inventory-script: incomplete -->\n');
  if (stdout === '') log('warning', `the revisions cannot be compared${explain(stderr)}`);
  else if (status === 2 || isIncomplete)
    log(
      'warning',
      `the comment is incomplete, because not every inventory could be compared${explain(stderr)}`,
    );
  const text = stdout || 'The inventories could not be compared. See the log of the job.\n';
  if (env.GITHUB_STEP_SUMMARY) appendFileSync(env.GITHUB_STEP_SUMMARY, text);
  const hasNotices = stdout.endsWith('\n<!-- inventory-script: notices -->\n');
  const hasChanges = status !== 0 || isIncomplete || hasNotices;
  const review = reviewOf(env);
  if (review === undefined) return;
  try {
    const subject = [...files, ...playbooks].join('\n');
    await updateComment(review, { subject, secrets: extraVars.join('\n'), text, hasChanges });
  } catch (error) {
    log('warning', `the comment was not written: ${explainFailure(review, error)}`);
  }
}

/** The end of a message, which becomes an annotation. It leaves out what may be about a private inventory. */
function explain(stderr) {
  return hasPrivate ? `. ${withheld}` : `: ${stderr}`;
}

function fail(message) {
  log('error', message);
  return 2;
}

function log(severity, message) {
  const line = message.trim().replace(/[\r\n]+/g, ' ');
  console.log(isGithub ? `::${severity}::${line.replaceAll('%', '%25')}` : `${severity}: ${line}`);
}

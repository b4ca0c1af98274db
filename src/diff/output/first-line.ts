/**
 * Words the first line of a review, which agrees with the exit code. It says what fails, which hosts change, which
 * handlers are notified, and how much is not known:
 *
 *     Changes 2 of 3 hosts (shop[1:2]), and notifies "Restart screen". 1 thing is not known.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted, plural } from '../../base/text/counted.js';
import { joinWithAnd } from '../../base/text/some-names.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import type { Quote } from '../model/host-words.js';
import { findUncertainty, isCertain, isNewFailure, type Verdict } from '../model/review.js';
import { describeUnreadSources } from './assumptions.js';
import { listFailing } from './failures.js';
import { listEffects } from './host-sections.js';
import { nameSome, joinSentences } from './page.js';
import {
  describeScope,
  selectDoubts,
  unite,
  joinScopes,
  gather,
  type Pool,
  type Scope,
  listNames,
  listHostChanges,
  selectReviews,
} from './pool.js';
import { listVariables } from './variable-entries.js';

/** What stands under "Not known". */
interface Unknowns {
  /** The names of the inventories and sources that were not compared. */
  readonly uncompared: readonly string[];
  /** The number of the other entries. */
  readonly unknowns: number;
}

export function describeVerdict(
  pool: Pool,
  verdict: Verdict,
  { unknowns, uncompared }: Unknowns,
  quote: Quote,
): string {
  const passes = verdict.gate === 'passes' && verdict.exitCode !== 2;
  const warnings = unite(
    pool.warnings,
    ({ code, subject, place }) => `${code} ${subject ?? place.text}`,
  ).length;
  const regained = listNames(selectDoubts(pool, 'regained-role')).length;
  const unseen = describeUnseenHosts(pool);
  const findings = [
    ...describeFailures(pool, quote),
    warnings > 0 && `${counted(warnings, 'new warning stops', 'new warnings stop')} the gate`,
    regained > 0 && `${counted(regained, 'role is', 'roles are')} now found`,
    describeHostChanges(pool),
    describeEffects(pool, quote),
    (unseen !== '' || listEffects(pool).length === 0) &&
      describeInventoryChanges(pool, verdict, quote),
  ].filter(Boolean);
  const unread = selectDoubts(pool, 'unknown-hosts').flatMap(({ sources }) => sources);
  const knowsOthers = pool.reviews.some(
    (review) => review.verdict.areHostsKnown || review.names.new.otherSources,
  );
  const gaps = [
    unseen,
    !verdict.areHostsKnown &&
      `${describeUnreadSources(unread, quote)}, so ${knowsOthers ? 'some' : 'the'} hosts are not known`,
    unknowns > 0 && `${counted(unknowns, 'thing is', 'things are')} not known`,
    uncompared.length > 0 &&
      `${nameSome(uncompared.map(quote))} ${plural(uncompared.length, 'was', 'were')} not compared`,
  ];
  if (verdict.outcome === 'equal' && !passes && warnings === 0) {
    const same = verdict.restsOnAssumption
      ? 'no differences in what could be read'
      : 'no differences';
    return gaps.some(Boolean) ? joinSentences([same, ...gaps]) : same;
  }
  const nothing = findings.length === 0 && describeNoFindings(pool, verdict);
  return joinSentences([passes && 'The gate passes', ...findings, nothing, ...gaps]);
}

/** Empty unless a limit on the work has stopped the comparison. */
function describeUnseenHosts(pool: Pool): string {
  const { length } = unite(pool.tasks, (task) => {
    const limit = findUncertainty(task, 'over limit');
    return limit && limit.gate !== 'checked' ? task.hosts : [];
  });
  const noun = pool.areHostsKnown
    ? counted(length, 'host was', 'hosts were')
    : counted(length, 'group or host was', 'groups or hosts were');
  return length === 0 ? '' : `${noun} not compared in full`;
}

/** Such as "1 role fails to load" and "Fails on 2 of 3 hosts (web[1:2])". */
function describeFailures(pool: Pool, quote: Quote): readonly string[] {
  const failing = listFailing(pool);
  const verb = failing.some(isNewFailure) ? 'Fails' : 'May fail';
  const unloaded = [
    ...selectDoubts(pool, 'lost-role').map(({ name }) => ({ name, isRole: true })),
    ...pool.loadFailures,
  ];
  const byNoun = groupedBy(unloaded, ({ isRole }) => (isRole ? 'role' : 'file'));
  return [
    ...Array.from(byNoun, ([noun, alike]) => {
      const count = listNames(alike).length;
      return `${counted(count, `${noun} fails`, `${noun}s fail`)} to load`;
    }),
    failing.length > 0 ? `${verb} on ${countHosts(pool, joinScopes(failing), quote)}` : '',
  ];
}

/** What can be said if the review has found no change. */
function describeNoFindings(pool: Pool, { outcome, isExhaustive, exitCode }: Verdict): string {
  if (
    outcome === 'different' ||
    exitCode === 2 ||
    (outcome !== 'equal' && pool.reviews.length === 0)
  )
    return 'Cannot tell what changes';
  if (!comparesAllTasks(pool)) return 'The compared values are the same';
  return isExhaustive ? 'No task or file changes' : 'No task is known to change';
}

function comparesAllTasks({ comparesTasks, reviews }: Pool): boolean {
  return comparesTasks && reviews.every((review) => review.comparesTasks);
}

/** Such as "2 hosts are added and 1 host is disabled". */
function describeHostChanges(pool: Pool): string {
  const byWord = groupedBy(listHostChanges(pool), ({ action, switched }) => switched?.to ?? action);
  const counts = Array.from(byWord, ([word, alike]) =>
    word === 'moved'
      ? 'the order of hosts changes'
      : `${counted(listNames(alike).length, 'host is', 'hosts are')} ${word}`,
  );
  return joinWithAnd(counts).replace(/^t/, 'T');
}

/** Such as `Changes 2 of 13 hosts (web[1:2]), and notifies "Restart nginx"`. */
function describeEffects(pool: Pool, quote: Quote): string {
  const effects = listEffects(pool);
  if (effects.length === 0) return '';
  const scope = joinScopes(effects);
  const certain = unite(effects.filter(isCertain), ({ hosts }) => hosts);
  const extent =
    certain.length < scope.hosts.length && pool.areHostsKnown ? 'Changes up to' : 'Changes';
  const verb = effects.every(({ status }) => status === 'may change' || status === 'fails')
    ? 'May change'
    : extent;
  const handlers = unite(effects, ({ status, notifies }) =>
    status.startsWith('no longer') ? [] : notifies,
  );
  const notified =
    handlers.length === 0
      ? ''
      : `, and notifies ${nameSome(handlers.map((name) => quote(`"${name}"`)))}`;
  return `${verb} ${countHosts(pool, scope, quote)}${notified}`;
}

/** Such as "2 variables and 1 tag change on 1 of 3 hosts (web1), but no task or file changes". */
function describeInventoryChanges(pool: Pool, { isExhaustive }: Verdict, quote: Quote): string {
  const changes = [
    ...gather(pool.reviews, (review) => review.changes.others),
    ...listVariables(pool).map(({ change, ...scope }) => ({ ...change, ...scope })),
  ];
  const named = [
    ...changes.map(({ subject, name }) => ({
      noun: subject === 'file' ? 'unreadable file' : subject.replace('_', ' '),
      name,
    })),
    ...selectDoubts(pool, 'version-change').map(({ name }) => ({ noun: 'required version', name })),
  ];
  if (named.length === 0) return '';
  const counts = Array.from(
    groupedBy(named, ({ noun }) => noun),
    ([noun, alike]) => counted(listNames(alike).length, noun),
  );
  const scope = joinScopes(changes.map(({ hosts = [], inventories }) => ({ hosts, inventories })));
  const where = scope.hosts.length === 0 ? '' : ` on ${countHosts(pool, scope, quote)}`;
  const changesNoTask =
    comparesAllTasks(pool) &&
    pool.reviews.every(({ tasks, files }) => tasks.length + files.length === 0);
  const spared = isExhaustive
    ? ', but no task or file changes'
    : ', and no task is known to change';
  const verb = counts.length === 1 && counts.join().startsWith('1 ') ? 'changes' : 'change';
  return `${joinWithAnd(counts)} ${verb}${where}${changesNoTask ? spared : ''}`;
}

/**
 * Such as "2 of 13 hosts (web[1:2] in production)". Made-up hosts, and those that the inventories lack, are named
 * but not counted.
 */
function countHosts(pool: Pool, scope: Scope, quote: Quote): string {
  const reviews = selectReviews(pool, scope);
  const { length } = scope.hosts;
  const names = describeScope(pool, scope, quote);
  const isOutside = (host: string): boolean =>
    isStandInName(host) || reviews.some(({ outsideHosts }) => outsideHosts.includes(host));
  if (length === 0 || scope.hosts.some(isOutside)) return names;
  // Several inventories may have the same host, so they have no total.
  const [review, other] = reviews;
  const total =
    review &&
    !other &&
    review.verdict.areHostsKnown &&
    Math.max(review.hosts.old, review.hosts.new, length);
  const count = total ? `${length} of ${counted(total, 'host')}` : counted(length, 'host');
  return names.startsWith('all ') ? names : `${count} (${names})`;
}

/**
 * Words the first line of a review, which agrees with the exit code. It says what fails, which hosts change, which
 * handlers are notified, and how much is not known:
 *
 *     Changes 2 of 3 hosts (shop[1:2]), and notifies "Restart screen". 1 thing is not known.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted, plural } from '../../base/text/counted.js';
import { nameSome, joinWithAnd } from '../../base/text/some-names.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import type { Quote } from '../model/host-words.js';
import { findUncertainty, isCertain, isNewFailure, type Verdict, unite } from '../model/review.js';
import { describeUnreadSources } from './assumptions.js';
import { listFailing } from './failures.js';
import { listEffects } from './host-sections.js';
import { joinSentences } from './page.js';
import {
  describeScope,
  selectDoubts,
  joinScopes,
  gather,
  type MergedReview,
  type Scope,
  listNames,
  listHostChanges,
  selectReviews,
} from './merged-review.js';
import { listVariables } from './variable-entries.js';

/** What stands under "Not known". */
interface Unknowns {
  /** The names of the inventories and sources that were not compared. */
  readonly uncompared: readonly string[];
  /** The number of the other entries. */
  readonly unknowns: number;
}

export function describeVerdict(
  merged: MergedReview,
  verdict: Verdict,
  { unknowns, uncompared }: Unknowns,
  quote: Quote,
): string {
  // The gate is `--fail-on`. Its verdict does not count if the command fails with exit code 2.
  const gatePasses = verdict.gate === 'passes' && verdict.exitCode !== 2;
  const warningCount = unite(
    merged.warnings,
    ({ code, subject, place }) => `${code} ${subject ?? place.text}`,
  ).length;
  // `selectDoubts` picks, by kind, from the things that could not be checked. This kind is a role that only the new
  // side can find.
  const regainedRoles = listNames(selectDoubts(merged, 'regained-role')).length;
  const unseenHostsText = describeUnseenHosts(merged);
  const effectsText = describeEffects(merged, quote);
  // The sentences about what fails or changes. A sentence that does not apply is false or empty, and is dropped.
  const findings = [
    ...describeFailures(merged, quote),
    warningCount > 0 &&
      `${counted(warningCount, 'new warning stops', 'new warnings stop')} the gate`,
    regainedRoles > 0 && `${counted(regainedRoles, 'role is', 'roles are')} now found`,
    describeHostChanges(merged),
    effectsText,
    // The changes of the inventory are named only if no task or file changes, or if some hosts were not compared.
    (unseenHostsText !== '' || effectsText === '') &&
      describeInventoryChanges(merged, verdict, quote),
  ].filter(Boolean);
  const unreadSources = selectDoubts(merged, 'unknown-hosts').flatMap(({ sources }) => sources);
  // Whether some hosts are known all the same, from another inventory or another source.
  const knowsSomeHosts = merged.reviews.some(
    (review) => review.verdict.areHostsKnown || review.names.new.otherSources,
  );
  // The sentences about what is not known, which end the line.
  const caveats = [
    unseenHostsText,
    !verdict.areHostsKnown &&
      `${describeUnreadSources(unreadSources, quote)}, so ${knowsSomeHosts ? 'some' : 'the'} hosts are not known`,
    unknowns > 0 && `${counted(unknowns, 'thing is', 'things are')} not known`,
    uncompared.length > 0 &&
      `${nameSome(uncompared.map(quote))} ${plural(uncompared.length, 'was', 'were')} not compared`,
  ];
  // If nothing differs and there is nothing to say about a gate, the line is "no differences", with any caveats.
  if (verdict.outcome === 'equal' && !gatePasses && warningCount === 0) {
    const noDifferences = merged.doubts.some(({ weight }) => weight === 'assumption')
      ? 'no differences in what could be read'
      : 'no differences';
    return caveats.some(Boolean) ? joinSentences([noDifferences, ...caveats]) : noDifferences;
  }
  const noFindingsText = findings.length === 0 && describeNoFindings(merged, verdict);
  return joinSentences([gatePasses && 'The gate passes', ...findings, noFindingsText, ...caveats]);
}

/** Empty unless a limit on the work has stopped the comparison. */
function describeUnseenHosts(merged: MergedReview): string {
  const { length } = unite(merged.tasks, (task) => {
    // Such an entry has the hosts that were left out. They do not count if `--fail-on` still checked them for failures.
    const limit = findUncertainty(task, 'over limit');
    return limit && limit.gate !== 'checked' ? task.hosts : [];
  });
  const noun = merged.areHostsKnown
    ? counted(length, 'host was', 'hosts were')
    : counted(length, 'group or host was', 'groups or hosts were');
  return length === 0 ? '' : `${noun} not compared in full`;
}

/** Such as "1 role fails to load" and "Fails on 2 of 3 hosts (web[1:2])". */
function describeFailures(merged: MergedReview, quote: Quote): readonly string[] {
  const failing = listFailing(merged);
  const verb = failing.some(isNewFailure) ? 'Fails' : 'May fail';
  const unloaded = [
    ...selectDoubts(merged, 'lost-role').map(({ name }) => ({ name, isRole: true })),
    ...merged.loadFailures,
  ];
  const byNoun = countNames(unloaded, ({ isRole }) => (isRole ? 'role' : 'file'));
  return [
    ...byNoun.map(([noun, count]) => `${counted(count, `${noun} fails`, `${noun}s fail`)} to load`),
    failing.length > 0 ? `${verb} on ${countHosts(merged, joinScopes(failing), quote)}` : '',
  ];
}

/** What can be said if the review has found no change. */
function describeNoFindings(
  merged: MergedReview,
  { outcome, isExhaustive, exitCode }: Verdict,
): string {
  const lacksInventory = outcome !== 'equal' && merged.reviews.length === 0;
  if (outcome === 'different' || exitCode === 2 || lacksInventory)
    return 'Cannot tell what changes';
  if (!comparesAllTasks(merged)) return 'The compared values are the same';
  return isExhaustive ? 'No task or file changes' : 'No task is known to change';
}

function comparesAllTasks({ comparesTasks, reviews }: MergedReview): boolean {
  return comparesTasks && reviews.every((review) => review.comparesTasks);
}

/** Such as "2 hosts are added and 1 host is disabled". */
function describeHostChanges(merged: MergedReview): string {
  // The word is the action, such as "added", or else "enabled" or "disabled" for a host that is `switched`.
  const byWord = countNames(
    listHostChanges(merged),
    ({ action, switched }) => switched?.to ?? action,
  );
  const counts = byWord.map(([word, count]) =>
    word === 'moved'
      ? 'the order of hosts changes'
      : `${counted(count, 'host is', 'hosts are')} ${word}`,
  );
  // The sentence starts with a number, or else with "the order", which needs a capital.
  return joinWithAnd(counts).replace(/^t/, 'T');
}

/** Such as `Changes 2 of 13 hosts (web[1:2]), and notifies "Restart nginx"`. Empty if no task or file changes. */
function describeEffects(merged: MergedReview, quote: Quote): string {
  const effects = listEffects(merged);
  if (effects.length === 0) return '';
  const scope = joinScopes(effects);
  const certainHosts = unite(effects.filter(isCertain), ({ hosts }) => hosts);
  // "Up to" says that some of the hosts only may change.
  const certainVerb =
    certainHosts.length < scope.hosts.length && merged.areHostsKnown ? 'Changes up to' : 'Changes';
  const verb = effects.every(({ status }) => status === 'may change' || status === 'fails')
    ? 'May change'
    : certainVerb;
  const handlers = unite(effects, ({ status, notifies }) =>
    status.startsWith('no longer') ? [] : notifies,
  );
  const notified =
    handlers.length === 0
      ? ''
      : `, and notifies ${nameSome(handlers.map((name) => quote(`"${name}"`)))}`;
  return `${verb} ${countHosts(merged, scope, quote)}${notified}`;
}

/** Such as "2 variables and 1 tag change on 1 of 3 hosts (web1), but no task or file changes". */
function describeInventoryChanges(
  merged: MergedReview,
  { isExhaustive }: Verdict,
  quote: Quote,
): string {
  const changes = [
    ...gather(merged.reviews, (review) => review.changes.others),
    ...listVariables(merged).map(({ change, ...scope }) => ({ ...change, ...scope })),
  ];
  const changedThings = [
    ...changes.map(({ subject, name }) => ({
      noun: subject === 'file' ? 'unreadable file' : subject.replace('_', ' '),
      name,
    })),
    ...selectDoubts(merged, 'version-change').map(({ name }) => ({
      noun: 'required version',
      name,
    })),
  ];
  if (changedThings.length === 0) return '';
  const counts = countNames(changedThings, ({ noun }) => noun).map(([noun, count]) =>
    counted(count, noun),
  );
  const scope = joinScopes(changes.map(({ hosts = [], inventories }) => ({ hosts, inventories })));
  const where = scope.hosts.length === 0 ? '' : ` on ${countHosts(merged, scope, quote)}`;
  const changesNoTask =
    comparesAllTasks(merged) &&
    merged.reviews.every(({ tasks, files }) => tasks.length + files.length === 0);
  const taskRemark = isExhaustive
    ? ', but no task or file changes'
    : ', and no task is known to change';
  const verb = counts.length === 1 && counts.join().startsWith('1 ') ? 'changes' : 'change';
  return `${joinWithAnd(counts)} ${verb}${where}${changesNoTask ? taskRemark : ''}`;
}

/**
 * Such as "2 of 13 hosts (web[1:2] in production)". Made-up hosts, and those that the inventories lack, are named
 * but not counted.
 */
function countHosts(merged: MergedReview, scope: Scope, quote: Quote): string {
  const reviews = selectReviews(merged, scope);
  const { length } = scope.hosts;
  const names = describeScope(merged, scope, quote);
  const isOutside = (host: string): boolean =>
    isStandInName(host) || reviews.some(({ outsideHosts }) => outsideHosts.includes(host));
  if (length === 0 || scope.hosts.some(isOutside)) return names;
  // Several inventories may have the same host, so they have no total.
  const [review, secondReview] = reviews;
  const count =
    review?.verdict.areHostsKnown && !secondReview
      ? `${length} of ${counted(Math.max(review.hosts.old, review.hosts.new, length), 'host')}`
      : counted(length, 'host');
  // "all 13 hosts" has the count already.
  return names.startsWith('all ') ? names : `${count} (${names})`;
}

/** For each word that `wordOf` gives, how many different names its items have. */
function countNames<Item extends { readonly name: string }>(
  items: readonly Item[],
  wordOf: (item: Item) => string,
): readonly (readonly [word: string, count: number])[] {
  return Array.from(groupedBy(items, wordOf), ([word, alike]) => [word, listNames(alike).length]);
}

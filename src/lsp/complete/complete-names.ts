/**
 * Completes the names of tags, services, hosts and components, omitting those already in the list.
 */
import { combineTags } from '../../inventory/model/combine-definitions.js';
import { withDisabled } from '../../inventory/model/disabled-hosts.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import type { Analysis } from '../session/analysis.js';
import {
  candidate,
  keyed,
  matches,
  stepsInService,
  stepsInTransport,
  type Candidate,
  type CompletionContext,
} from './candidate.js';
import { descriptionIn } from '../language/descriptions.js';
import { serviceScope, type NameKind } from '../navigate/mentions.js';
import { hostsIn } from '../navigate/navigate.js';
import { assignedPaths } from './variable-names.js';
import type { CursorStep, CompletionTarget } from './completion-target.js';

/** The maximum number of hosts offered. */
export const maxHosts = 500;

export function completeNames(
  { located: { analysis, draft } }: CompletionContext,
  target: CompletionTarget,
): Candidate[] {
  const { path, slot } = target;
  const offer = (
    kind: NameKind,
    {
      lead = '',
      scope,
      except,
    }: { lead?: string; scope?: string; except?: CursorStep | undefined } = {},
  ): Candidate[] =>
    names(analysis, kind, scope)
      .filter(
        ({ name }) =>
          name !== except && (lead + name === target.word || !target.items.has(lead + name)),
      )
      .map(({ name, ...texts }) => candidate(target, kind, lead + name, texts));
  if (slot === 'key') return keys(analysis, target, offer);
  if (draft.kind !== 'service_file') {
    if (matches(path, ['hosts', 0, 'each']) || matches(path, ['hosts', 0, 'amends']))
      return offer('host source');
    if (matches(path, ['tags', '*', 'includes', 0])) return offer('tag', { except: path[1] });
    if (matches(path, ['tags', '*', 'hosts', 0])) return unlistedHosts(analysis, target);
    if (matches(path.slice(0, 3), ['tags', '*', 'match'])) return terms(analysis, target);
    if (matches(path, ['hosts', 0, 'tags', 0]) || matches(path, ['host_defaults', 'tags', 0]))
      return offer('tag');
    const inTransport = stepsInTransport(path);
    if (matches(inTransport, ['proxy_jump'])) return jumps(analysis, target);
    const isAmended = matches(path, ['hosts', 0, 'name']) && target.siblings.has('amends');
    if (isAmended || matches(inTransport, ['proxy_jump', 'host']))
      return hostNames(analysis, target.before).map((name) => candidate(target, 'host', name));
    if (matches(path, ['ansible', 'keyed_groups', 0, 'parent_group']))
      return groups(analysis, target);
  }
  const inService = stepsInService(draft.kind, path);
  const scope =
    draft.kind === 'service_file' ? draft.source.path : serviceScope(draft.source, String(path[1]));
  if (matches(inService, ['processes', '*', 'after', 0]))
    return offer('process', { scope, except: inService[1] });
  if (
    matches(inService, ['processes', '*', 'restart_on', 0]) ||
    matches(inService, ['processes', '*', 'reload_on', 0])
  )
    return [
      ...offer('binary', { lead: 'binary.', scope }),
      ...offer('config', { lead: 'config.', scope }),
    ];
  return [];
}

function keys(
  analysis: Analysis,
  target: CompletionTarget,
  offer: (kind: NameKind) => Candidate[],
): Candidate[] {
  if (matches(target.path, ['tags', '*', 'services']))
    return offer('service')
      .filter(({ label }) => !target.siblings.has(label))
      .map((service) => ({ ...service, insert: keyed(target, service.label, '{}') }));
  if (matches(target.path, ['tags']))
    return offer('tag')
      .filter(({ label }) => !target.siblings.has(label))
      .map((tag) => ({ ...tag, insert: keyed(target, tag.label, '{amends: true}') }));
  if (!matches(target.path, ['variables'])) return [];
  return assignedPaths(analysis)
    .filter((name) => !target.siblings.has(name))
    .map((name) => candidate(target, 'variable', name, { insert: keyed(target, name) }));
}

/**
 * Completes a jump host, even after `user@` or a comma. References rank above hosts because there
 * are fewer of them.
 */
function jumps(analysis: Analysis, target: CompletionTarget): Candidate[] {
  const typed = /[^@,]*$/.exec(target.before)?.[0] ?? '';
  const start = target.start + target.before.length - typed.length;
  return hostNames(analysis, typed).map((name) => ({
    ...candidate(target, 'host', name, { rank: 7 }),
    start,
  }));
}

/** Completes an item of a tag's `hosts`. Omits the hosts that other items name, also through a range. */
function unlistedHosts(analysis: Analysis, target: CompletionTarget): Candidate[] {
  const listed = new Set([...target.items].filter((item) => item !== target.word).flatMap(hostsIn));
  return hostNames(analysis, target.before, listed).map((name) => candidate(target, 'host', name));
}

/** Completes the term at the cursor in a tag's `match`: other tags first, then `all` and the hosts. */
function terms(analysis: Analysis, target: CompletionTarget): Candidate[] {
  const { before, word, path } = target;
  const typed = before.split(/[\s:,&!]/).at(-1) ?? '';
  if (!/^[\p{L}\p{N}_.-]*$/u.test(typed)) return [];
  const [rest = ''] = word.slice(before.length).split(/[\s:,]/, 1);
  const cursor = target.start + before.length;
  const term = { ...target, start: cursor - typed.length, end: cursor + rest.length };
  return [
    ...names(analysis, 'tag')
      .filter(({ name }) => name !== path[1])
      .map(({ name, ...texts }) => candidate(term, 'tag', name, texts)),
    candidate(term, 'keyword', 'all', { rank: 2 }),
    ...hostNames(analysis, typed).map((name) => candidate(term, 'host', name, { rank: 3 })),
  ];
}

/** Returns all host names or, if there are too many, the first `maxHosts` that contain `typed`. */
export function hostNames(
  analysis: Analysis,
  typed: string,
  omitted?: ReadonlySet<string>,
): readonly string[] {
  const { hosts } = withDisabled(analysis.resolution.loaded.inventory);
  const allNames =
    hosts.length > 0
      ? hosts.map(({ name }) => name)
      : analysis.definitions
          .flatMap((file) => file.hosts)
          .flatMap(({ name }) => hostsIn(name.name));
  const offered = omitted ? allNames.filter((name) => !omitted.has(name)) : allNames;
  return offered.length <= maxHosts
    ? offered
    : offered.filter((name) => name.includes(typed)).slice(0, maxHosts);
}

/** Suggests parent groups: tag groups and conditional groups. */
export function groups(analysis: Analysis, target: CompletionTarget): Candidate[] {
  const { definitions } = analysis;
  const [{ ansible } = { ansible: undefined }] = definitions;
  if (ansible === undefined) return [];
  const tagGroups = [...combineTags(definitions).keys()].map((name) =>
    candidate(target, 'tag', tagGroup(name, ansible), {
      detail: `the tag ${name}`,
      documentation: descriptionIn(analysis, 'tags', name),
    }),
  );
  return [
    ...tagGroups,
    ...ansible.groups.map(({ name }) =>
      candidate(target, 'value', name, { detail: 'a condition' }),
    ),
  ];
}

/** The names of a kind, each with a description. */
export function names(
  analysis: Analysis,
  kind: NameKind,
  scope?: string,
): readonly ({ readonly name: string } & Pick<Candidate, 'detail' | 'documentation'>)[] {
  const { definitions } = analysis;
  if (kind === 'tag')
    return [...combineTags(definitions).values()].map(({ name, order }) => ({
      name,
      detail: `order ${order}`,
      documentation: descriptionIn(analysis, 'tags', name),
    }));
  if (kind === 'service')
    return definitions.flatMap((file) =>
      file.services.map(({ name, order }) => ({
        name,
        detail: order === undefined ? undefined : `order ${order}`,
      })),
    );
  return analysis
    .mentions()
    .flatMap((mention) =>
      mention.isDefinition &&
      mention.kind === kind &&
      (scope === undefined || mention.scope === scope)
        ? [{ name: mention.name, detail: undefined }]
        : [],
    );
}

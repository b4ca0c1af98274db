/**
 * Searches everything with a name or a value: hosts, tags, services, variables, values, owned
 * resources and problems.
 */
import { bestMatches, labelsOf, type Labels } from './match.js';
import { groupAt, isGroup, openModel, type Model } from './model.js';
import { linkTo, withChoices, type ViewName } from './route.js';
import type { IndexedReport, PageData } from './shape.js';

export interface Hit {
  readonly group: string;
  readonly label: string;
  /** A hit either leads to an address, or shows more matches of its group. */
  readonly action: { readonly link: string } | { readonly limit: number };
  /** The matching ranges of the label, as alternating start and end offsets. */
  readonly ranges: readonly number[];
}

export interface SearchResults {
  readonly hits: readonly Hit[];
  /** The number of all matches, including those that are not shown. */
  readonly total: number;
}

interface Group {
  readonly name: string;
  readonly labels: Labels;
  readonly linkOf: (index: number) => string;
  /** Returns the URL of the list with all matches. */
  readonly linkToAll: ((query: string) => string) | undefined;
}

/** `limits` has the number of matches to show for each group of which the reader has asked for more. */
export type Search = (query: string, limits: ReadonlyMap<string, number>) => SearchResults;

const maxResultsPerGroup = 6;
/** The index page shows more results, because it has no list views for the remaining matches. */
const maxIndexResultsPerGroup = 200;
/** A group without a list view shows so many further matches on each request. */
const moreResults = 1000;

/** Builds the search index and returns the search function. */
export function openSearch(model: Model): Search {
  return searchOf(groupsOf(model), maxResultsPerGroup);
}

/**
 * Like `openSearch`, for several reports. Each label ends with the name of its inventory, so a
 * query can filter by inventory too.
 */
export function openIndexSearch(reports: readonly IndexedReport[]): Search {
  const entriesByGroup = new Map<
    string,
    { readonly label: string; readonly link: () => string }[]
  >();
  for (const { link, data } of reports)
    for (const { name, labels, linkOf } of groupsOf(openModel(data))) {
      const entries = entriesByGroup.get(name) ?? [];
      entriesByGroup.set(name, entries);
      const inventory = data.name.replace(/\/inventory\.ya?ml$/, '');
      for (const [index, text] of labels.texts.entries())
        entries.push({ label: `${text} · ${inventory}`, link: () => link + linkOf(index) });
    }
  const groups = [...entriesByGroup].map(([name, entries]): Group => ({
    name,
    labels: labelsOf(entries.map(({ label }) => label)),
    linkOf: (index) => entries[index]?.link() ?? '',
    linkToAll: undefined,
  }));
  return searchOf(groups, maxIndexResultsPerGroup);
}

function searchOf(groups: readonly Group[], maxResults: number): Search {
  return (query, limits) => {
    const resultsByGroup = groups.map((group) =>
      searchIn(group, query, limits.get(group.name) ?? maxResults),
    );
    return {
      hits: resultsByGroup.flatMap((results) => results.hits),
      total: resultsByGroup.reduce((sum, results) => sum + results.total, 0),
    };
  };
}

function searchIn(
  { name, labels, linkOf, linkToAll }: Group,
  query: string,
  maxResults: number,
): SearchResults {
  const { best, total } = bestMatches(labels, query, maxResults);
  const hits = best.map(({ index, ranges }): Hit => ({
    group: name,
    label: labels.texts[index] ?? '',
    action: { link: linkOf(index) },
    ranges,
  }));
  if (total > best.length) {
    const limit = best.length + moreResults;
    const isAll = linkToAll !== undefined || total <= limit;
    hits.push({
      group: name,
      label: `${isAll ? 'All' : `${moreResults.toLocaleString('en')} more of`} ${total.toLocaleString('en')} matches`,
      action: linkToAll === undefined ? { limit } : { link: linkToAll(query) },
      ranges: [],
    });
  }
  return { hits, total };
}

function groupsOf(model: Model): readonly Group[] {
  const { data } = model;
  return [
    ...definitionGroups(data),
    ...variableGroups(model),
    claimGroup(data),
    exchangeGroup(data),
    valueGroup(model),
    problemGroup(data),
  ];
}

/** Returns a function that links to a list view, filtered by a query. */
function listLink(view: ViewName): (query: string) => string {
  return (query) => withChoices(linkTo(view), { q: query, partial: '1', names: '1' });
}

function definitionGroups({
  hosts,
  disabled = [],
  tags,
  services,
  isOrdinary,
}: PageData): readonly Group[] {
  return [
    {
      name: 'Hosts',
      labels: labelsOf(hosts.map(([name]) => name)),
      linkOf: (index) => linkTo('host', hosts[index]?.[0] ?? ''),
      linkToAll: listLink('hosts'),
    },
    {
      name: 'Disabled hosts',
      labels: labelsOf(disabled.map(([name]) => name)),
      linkOf: (index) => linkTo('host', disabled[index]?.[0] ?? ''),
      linkToAll: undefined,
    },
    {
      name: isOrdinary ? 'Groups' : 'Tags',
      labels: labelsOf(tags.map((tag) => tag.name)),
      linkOf: (index) => linkTo('tag', tags[index]?.name ?? ''),
      linkToAll: listLink('tags'),
    },
    {
      name: 'Services',
      labels: labelsOf(services.map((service) => service.name)),
      linkOf: (index) => linkTo('service', services[index]?.name ?? ''),
      linkToAll: listLink('services'),
    },
  ];
}

function variableGroups(model: Model): readonly Group[] {
  const { variables, groups } = model.paths();
  return [
    {
      name: 'Variables',
      labels: labelsOf(variables),
      linkOf: (index) => linkTo('variable', variables[index] ?? ''),
      linkToAll: listLink('variables'),
    },
    {
      name: 'Groups',
      labels: labelsOf(groups.map(groupAt)),
      linkOf: (index) => linkTo('variable', groups[index] ?? ''),
      linkToAll: undefined,
    },
  ];
}

function claimGroup(data: PageData): Group {
  const claims = data.services.flatMap((service) =>
    service.claims.map(([kind, resource]) => ({
      service: service.name,
      label: kind === 'path' ? resource : `${kind} ${resource}`,
    })),
  );
  return {
    name: 'Packages, files, units',
    labels: labelsOf(claims.map((claim) => claim.label)),
    linkOf: (index) => linkTo('service', claims[index]?.service ?? ''),
    linkToAll: undefined,
  };
}

function exchangeGroup({ upstreams, exports }: PageData): Group {
  return {
    name: 'Upstreams and exports',
    labels: labelsOf([...upstreams, ...exports].map(({ name }) => name)),
    linkOf: () => linkTo('exchange'),
    linkToAll: undefined,
  };
}

function valueGroup(model: Model): Group {
  const values = valuesOf(model);
  return {
    name: 'Values',
    labels: labelsOf(values.map((value) => value.label)),
    linkOf: (index) => {
      const { path = '', number = -1 } = values[index] ?? {};
      return linkTo('variable', path, model.hostName(model.hostOfLeaf(number) ?? -1));
    },
    linkToAll: undefined,
  };
}

function problemGroup({ diagnostics }: PageData): Group {
  return {
    name: 'Problems',
    labels: labelsOf(diagnostics.map(({ message, code }) => `${message} [${code}]`)),
    linkOf: (index) => withChoices(linkTo('problems'), { q: diagnostics[index]?.code ?? '' }),
    linkToAll: listLink('problems'),
  };
}

interface SearchedValue {
  readonly label: string;
  readonly path: string;
  /** The first leaf that has the value. */
  readonly number: number;
}

function valuesOf({ data, text, leaf }: Model): readonly SearchedValue[] {
  const seenKeys = new Set<string>();
  const values: SearchedValue[] = [];
  for (const [number, [path = -1, , value = -1]] of data.leaves.entries()) {
    const key = `${path} ${value}`;
    if (
      value < 0 ||
      seenKeys.has(key) ||
      (text(path).startsWith('group_names') && isGroup(leaf(number)))
    )
      continue;
    seenKeys.add(key);
    values.push({
      label: `${text(path)} = ${text(value)}`,
      number,
      path: text(path),
    });
  }
  return values;
}

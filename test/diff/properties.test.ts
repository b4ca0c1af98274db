/**
 * Properties of `diff`: an inventory never differs from itself, however it is formatted. Every
 * difference that Ansible would see is reported for the right host and path, and nothing else is.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { emitList } from '../../src/ansible/output/list.js';
import { compareInventories } from '../../src/diff/compare/compare.js';
import type { DisplayedChange as Change } from '../../src/diff/publish/display.js';
import { hidePlainText } from '../../src/diff/publish/hide-plain-text.js';
import { safeName } from '../../src/inventory/model/safe-name.js';
import type { Resolution } from '../../src/inventory/pipeline.js';
import { pathText } from '../../src/base/text/path-text.js';
import { draft, draftText, type Draft } from '../support/arbitrary-inventories.js';
import { resolutionOf, sideOf } from '../support/diff/diff-sides.js';

interface Listed {
  readonly _meta: {
    readonly hostvars: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  };
  readonly [group: string]: unknown;
}

/** Two drafts that have much in common. */
const related: fc.Arbitrary<readonly [Draft, Draft]> = fc
  .tuple(draft, draft, fc.array(fc.boolean(), { minLength: 16, maxLength: 16 }))
  .map(([left, right, picks]) => {
    const pick = <T>(index: number, first: T, second: T | undefined): T =>
      picks[index % picks.length] === true && second !== undefined ? second : first;
    const tags = left.tags.map((tag, index) => ({
      ...tag,
      vars: pick(
        index,
        tag.vars,
        right.tags[index]?.order === tag.order ? right.tags[index].vars : undefined,
      ),
    }));
    const hosts = left.hosts.flatMap((host, index) =>
      picks[index] === true && picks[index + 6] === true
        ? []
        : [{ ...pick(index + 3, host, right.hosts[index]), name: host.name }],
    );
    const mixed: Draft = {
      vars: pick(15, left.vars, right.vars),
      tags,
      services: pick(14, left.services, right.services).filter(({ tag }) => tag < tags.length),
      hosts: hosts.map((host) => ({ ...host, tags: host.tags.filter((tag) => tag < tags.length) })),
    };
    return [left, mixed] as const;
  });

function listed(resolution: Resolution): Listed {
  return JSON.parse([...emitList(resolution.resolved, true)].join('')) as Listed;
}

/** The changes with their values as they are displayed. */
type Diff = ReturnType<typeof hidePlainText>;

function diff(old: Resolution, current: Resolution): Diff {
  return hidePlainText(compareInventories(sideOf(old), sideOf(current)));
}

/** Paths of leaves whose values differ, ignoring the order of keys. */
function leaves(old: unknown, current: unknown, keys: readonly string[]): string[] {
  const [before, after] = [mapOf(old, current), mapOf(current, old)];
  if (
    before !== undefined &&
    after !== undefined &&
    Object.keys(before).length + Object.keys(after).length > 0
  ) {
    return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) =>
      leaves(before[key], after[key], [...keys, key]),
    );
  }
  return JSON.stringify(sorted(old)) === JSON.stringify(sorted(current)) ? [] : [pathText(keys)];
}

function mapOf(value: unknown, beside: unknown): Record<string, unknown> | undefined {
  const isMap = (item: unknown): item is Record<string, unknown> =>
    typeof item === 'object' &&
    item !== null &&
    !Array.isArray(item) &&
    !('__ansible_vault' in item) &&
    !('__ansible_unsafe' in item);
  if (isMap(value)) return value;
  return value === undefined && isMap(beside) ? {} : undefined;
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, child]) => [key, sorted(child)]),
  );
}

/** The subject under which changes to each generated variable are reported. */
const subjects: Readonly<Record<string, Change['subject']>> = {
  inventory_tags: 'tag',
  inventory_services: 'service',
};

/** The differences between the lists that are not reported. */
function unreported(old: Listed, current: Listed, { changes }: Diff): string[] {
  const reports = (subject: Change['subject'], host?: string, name?: string): boolean =>
    changes.some(
      (change) =>
        change.subject === subject &&
        (host === undefined || change.hosts === undefined || change.hosts.includes(host)) &&
        (name === undefined ||
          pathText([safeName(change.keys[0] ?? ''), ...change.keys.slice(1)]) === name),
    );
  const missing: string[] = [];
  const [before, after] = [old._meta.hostvars, current._meta.hostvars];
  for (const host of new Set([...Object.keys(before), ...Object.keys(after)])) {
    if (before[host] === undefined || after[host] === undefined) {
      if (
        !changes.some(
          ({ subject, action, name }) =>
            subject === 'host' &&
            name === host &&
            action === (before[host] === undefined ? 'added' : 'removed'),
        )
      )
        missing.push(host);
      continue;
    }
    for (const path of leaves(before[host], after[host], [])) {
      const subject = subjects[path];
      const isReported = subject === undefined ? reports('variable', host, path) : reports(subject);
      if (!isReported) missing.push(`${host} ${path}`);
    }
  }
  for (const group of new Set([...Object.keys(old), ...Object.keys(current)])) {
    if (group === '_meta') continue;
    if (
      leaves(old[group], current[group], []).length > 0 &&
      !reports('tag') &&
      !reports('service') &&
      !reports('host') &&
      !reports('group')
    )
      missing.push(group);
  }
  return missing;
}

/**
 * Lists the variable changes whose cause contradicts the tags that the host had before and after.
 */
function wrongCauses(old: Resolution, current: Resolution, { changes }: Diff): string[] {
  const tagsOf = ({ resolved }: Resolution): ReadonlyMap<string, ReadonlySet<string>> =>
    new Map(
      resolved.hosts.map(({ host, tags }) => [host.name, new Set(tags.map((tag) => tag.name))]),
    );
  const [before, after] = [tagsOf(old), tagsOf(current)];
  const isRenamed = changes.some(
    ({ subject, action }) => subject === 'tag' && action === 'renamed',
  );
  return changes.flatMap(({ subject, name, cause, hosts = [] }) => {
    if (subject !== 'variable' || cause?.kind !== 'tag' || isRenamed) return [];
    const tag = cause.name ?? '';
    const hadTag = (host: string): boolean => before.get(host)?.has(tag) === true;
    const hasTag = (host: string): boolean => after.get(host)?.has(tag) === true;
    const fits: Readonly<Record<typeof cause.reason, (host: string) => boolean>> = {
      edited: (host) => hadTag(host) && hasTag(host),
      joined: (host) => !hadTag(host) && hasTag(host),
      left: (host) => hadTag(host) && !hasTag(host),
      silent: (host) => hadTag(host) && hasTag(host),
      wins: (host) => hadTag(host) && hasTag(host),
    };
    return hosts
      .filter((host) => !fits[cause.reason](host))
      .map((host) => `${host} ${name} ${cause.reason} ${tag}`);
  });
}

/** An added host had no tags, and its values have no counterpart in the reverse diff. */
function withoutAddedHosts(whole: Diff): Diff {
  const added = new Set(
    whole.changes.flatMap(({ subject, action, name }) =>
      subject === 'host' && action === 'added' ? name : [],
    ),
  );
  const changes = whole.changes.map((change) => ({
    ...change,
    hosts: change.hosts?.filter((host) => !added.has(host)),
  }));
  return { ...whole, changes };
}

/** Lists every host and path with both values, for comparison with the reverse diff. */
function entries({ changes }: Diff, isBack: boolean): readonly string[] {
  return changes
    .filter(({ subject }) => subject === 'variable')
    .flatMap(({ keys, hosts = [], old: was, new: is }) =>
      hosts.map((host) =>
        [
          host,
          safeName(keys[0] ?? ''),
          ...keys.slice(1),
          (isBack ? is : was)?.value?.json,
          (isBack ? was : is)?.value?.json,
        ].join(' '),
      ),
    )
    .sort();
}

describe('for random inventories,', () => {
  it('an inventory is equal to itself', () => {
    fc.assert(
      fc.property(draft, (sample) => {
        const text = draftText(sample);
        const [left, right] = [
          resolutionOf(text),
          resolutionOf(`# moved\n\n${text.replaceAll('\n', '\r\n')}`),
        ];
        fc.pre(left.valid);
        expect(diff(left, right).changes).to.deep.equal([]);
      }),
      { numRuns: 60 },
    );
  });

  it('diff reports every difference that Ansible sees, and nothing else', () => {
    let different = 0;
    fc.assert(
      fc.property(related, ([left, right]) => {
        const [old, current] = [resolutionOf(draftText(left)), resolutionOf(draftText(right))];
        fc.pre(old.valid && current.valid);
        const difference = diff(old, current);
        const [before, after] = [listed(old), listed(current)];
        expect(unreported(before, after, difference)).to.deep.equal([]);
        if (difference.changes.length > 0) different++;
        for (const { subject, name, hosts = [], old: was, new: is } of difference.changes) {
          if (subject !== 'variable') continue;
          if (was?.value?.isSecret !== true || is?.value?.isSecret !== true)
            expect(was?.value?.json).to.not.equal(is?.value?.json);
          expect(hosts.length, name).to.be.greaterThan(0);
          expect(was?.span !== undefined || is?.span !== undefined, name).to.equal(true);
        }
        const ofCommonHosts = withoutAddedHosts(difference);
        const back = withoutAddedHosts(diff(current, old));
        expect(wrongCauses(old, current, ofCommonHosts)).to.deep.equal([]);
        expect(entries(ofCommonHosts, false)).to.deep.equal(entries(back, true));
      }),
      { numRuns: 120 },
    );
    expect(different).to.be.greaterThan(50);
  });
});

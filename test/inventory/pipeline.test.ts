/**
 * Property tests that run random inventories through the command line. A failure prints its seed.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { emitHost, emitList } from '../../src/ansible/output/list.js';
import { safeName } from '../../src/inventory/model/safe-name.js';
import { resolvePath, validatePath, type Resolution } from '../../src/inventory/pipeline.js';
import { explainLeaves } from '../../src/ansible/layers/fold.js';
import { explainJson } from '../../src/query/explain/explain-text.js';
import { layersOf } from '../../src/ansible/layers/host-layers.js';
import { parsePath } from '../../src/base/text/path-text.js';
import { everything } from '../../src/inventory/resolve/select.js';
import { byCodePoint } from '../../src/base/data/order.js';
import { draft, draftText, type Draft } from '../support/arbitrary-inventories.js';
import { parseExactJson, type ExactJson } from '../support/exact-json.js';
import { parseInventory } from '../support/inventory-json.js';
import { memorySystem } from '../support/memory-system.js';

const runs = { numRuns: 100 };

function resolve(text: string, tags: readonly string[] = []): Resolution {
  return resolvePath(memorySystem({ '/inventory.yaml': text }), '/inventory.yaml', {
    ...everything,
    tags,
  });
}

function listOf(resolution: Resolution): string {
  return Array.from(emitList(resolution.resolved, false), (piece) =>
    Buffer.from(piece).toString('utf8'),
  ).join('');
}

/** Checks a property for valid inventories and their `--list` output. */
function forValid(check: (sample: Draft, resolution: Resolution, list: string) => void): void {
  let valid = 0;
  fc.assert(
    fc.property(draft, (sample) => {
      const resolution = resolve(draftText(sample));
      const codes = new Set(
        resolution.diagnostics
          .filter((diagnostic) => diagnostic.severity === 'error')
          .map((diagnostic) => diagnostic.code),
      );
      expect([...codes].filter((code) => code !== 'resolve/append-to-non-list')).to.deep.equal([]);
      if (!resolution.valid) return;
      valid++;
      check(sample, resolution, listOf(resolution));
    }),
    runs,
  );
  expect(valid).to.be.greaterThan(runs.numRuns / 2);
}

/** Reverses every list of an inventory except the hosts. */
function reversed({ tags, services, hosts, ...rest }: Draft): Draft {
  const reversedIndex = (tag: number): number => tags.length - 1 - tag;
  return {
    ...rest,
    tags: [...tags]
      .reverse()
      .map((tag) => ({ ...tag, includes: [...tag.includes].reverse().map(reversedIndex) })),
    services: services.map((service) => ({ ...service, tag: reversedIndex(service.tag) })),
    hosts: hosts.map((host) => ({ ...host, tags: [...host.tags].reverse().map(reversedIndex) })),
  };
}

/** Renames the tags so that they sort differently. */
function renamed(sample: Draft): Draft {
  return {
    ...sample,
    tags: sample.tags.map((tag, index) => ({
      ...tag,
      name: `renamed${sample.tags.length - index}`,
    })),
  };
}

function withoutTags(
  hostvars: Readonly<Record<string, Readonly<Record<string, ExactJson>>>>,
): unknown {
  return Object.entries(hostvars).map(([host, vars]) => [
    host,
    Object.fromEntries(Object.entries(vars).filter(([name]) => name !== 'inventory_tags')),
  ]);
}

/** Every leaf of a value: anything other than a map with entries. */
function leavesOf(
  value: ExactJson | undefined,
  keys: readonly string[],
): [readonly string[], ExactJson | undefined][] {
  const isMap =
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !('number' in value) &&
    !('__ansible_vault' in value) &&
    !('__ansible_unsafe' in value);
  const entries = isMap ? Object.entries(value as Readonly<Record<string, ExactJson>>) : [];
  return entries.length === 0
    ? [[keys, value]]
    : entries.flatMap(([key, below]) => leavesOf(below, [...keys, key]));
}

describe('inventories', () => {
  it('give the same bytes twice', () => {
    forValid((sample, _, list) => {
      expect(listOf(resolve(draftText(sample)))).to.equal(list);
    });
  });
  it('give the same bytes in whatever order tags are defined and listed', () => {
    forValid((sample, _, list) => {
      expect(listOf(resolve(draftText(reversed(sample))))).to.equal(list);
    });
  });
  it('give the same values whatever tags are called', () => {
    forValid((sample, _, list) => {
      const renamedList = parseInventory(listOf(resolve(draftText(renamed(sample)))));
      expect(withoutTags(renamedList.hostvars)).to.deep.equal(
        withoutTags(parseInventory(list).hostvars),
      );
    });
  });
  it('give a single host the same values as in the full list', () => {
    forValid((_, { resolved }, list) => {
      const { hostvars } = parseInventory(list);
      for (const host of resolved.hosts)
        expect(parseExactJson(emitHost(resolved, host, true))).to.deep.equal(
          hostvars[host.host.name],
        );
    });
  });
  it('give selected hosts the same values as in the full list', () => {
    forValid((sample, _, list) => {
      const allHosts = parseInventory(list).hostvars;
      for (const tag of sample.tags) {
        const { hostvars } = parseInventory(listOf(resolve(draftText(sample), [tag.name])));
        for (const [host, vars] of Object.entries(hostvars))
          expect(vars).to.deep.equal(allHosts[host]);
      }
    });
  });
  it('are explained leaf by leaf as they are merged', () => {
    forValid((_, { resolved }, list) => {
      const { hostvars } = parseInventory(list);
      for (const host of resolved.hosts) {
        const name = host.host.name;
        const leaves = explainLeaves(layersOf(host, resolved.inventory), []);
        const explained = parseExactJson(explainJson(name, leaves, false)) as {
          readonly leaves: readonly { readonly path: string; readonly value: ExactJson }[];
        };
        const actual = explained.leaves.map(({ path, value }) => ({
          keys: parsePath(path) ?? [],
          value,
        }));
        const merged = Object.entries(hostvars[name] ?? {}).flatMap(([key, value]) =>
          leavesOf(value, [key]),
        );
        expect(byName(actual)).to.deep.equal(
          byName(merged.map(([keys, value]) => ({ keys, value: redacted(value) }))),
        );
      }
    });
  });
  it('have the same values without the markers that are reported to have no effect', () => {
    forValid((sample, _, list) => {
      const text = draftText(sample);
      const { diagnostics } = validatePath(
        memorySystem({ '/inventory.yaml': text }),
        '/inventory.yaml',
      );
      const idle = diagnostics
        .filter((diagnostic) => diagnostic.code === 'resolve/marker-no-effect')
        .map((diagnostic) => diagnostic.span.start);
      const bare = idle
        .sort((a, b) => b - a)
        .reduce(
          (shorter, start) =>
            shorter.slice(0, start).replace(/!(?:append|replace) $/, '') + shorter.slice(start),
          text,
        );
      expect(listOf(resolve(bare))).to.equal(list);
    });
  });
});

/**
 * Sorts as in the output for Ansible: top-level names by their safe form, nested keys in their
 * original order.
 */
function byName(
  leaves: readonly { readonly keys: readonly string[]; readonly value: unknown }[],
): unknown {
  const named = leaves.map(({ keys: [first = '', ...rest], value }) => ({
    name: safeName(first),
    rest,
    value,
  }));
  return named.sort((left, right) => byCodePoint(left.name, right.name));
}

function redacted(value: ExactJson | undefined): unknown {
  return JSON.parse(
    JSON.stringify(value ?? null).replace(
      /("__ansible_vault":)"(?:[^"\\]|\\.)*"/g,
      '$1"<redacted>"',
    ),
  );
}

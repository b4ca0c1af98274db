/** The recorded system calls behind a list return the same results until something changes. */
import { expect } from 'chai';
import fc from 'fast-check';
import { revalidate, observe } from '../../../src/ansible/cache/observe.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { emitList } from '../../../src/ansible/output/list.js';
import { memorySystem } from '../../support/memory-system.js';

describe('the recorded system calls of a list', () => {
  const texts: Readonly<Record<string, readonly string[]>> = {
    '/w/inventory.yaml': [
      'include: ["d/*.yaml", x.yaml]\nhosts: [{name: gena, tags: [t]}]\n',
      'include: ["d/**/*.yaml"]\nhosts: [{name: gena}]\n',
    ],
    '/w/x.yaml': ['tags: {t: {vars: {a: 1}}}\n', 'tags: {t: {vars: {a: 2}}}\n'],
    '/w/d/a.yaml': ['tags: {a: {}}\n', 'tags: {a: {vars: {b: 1}}}\n'],
    '/w/d/b.yaml': ['tags: {b: {}}\n', 'include: [c/c.yaml]\n'],
    '/w/d/c/c.yaml': ['tags: {c: {}}\n', 'tags: {}\n'],
    '/w/d/c/note': ['1', '2'],
  };
  const anyWorld = fc.record(
    Object.fromEntries(
      Object.entries(texts).map(([path, versions]) => [
        path,
        fc.constantFrom(undefined, ...versions),
      ]),
    ),
  );
  const systemFrom = (
    entries: Record<string, string | undefined>,
  ): ReturnType<typeof memorySystem> =>
    memorySystem(
      Object.fromEntries(
        Object.entries(entries).filter(
          (versions): versions is [string, string] => versions[1] !== undefined,
        ),
      ),
    );

  it('give the same results only if the list is the same, whatever else changed', () => {
    let unchangedCount = 0;
    fc.assert(
      fc.property(anyWorld, anyWorld, (before, after) => {
        const observer = observe(systemFrom(before));
        const first = resolvePath(observer.system, '/w/inventory.yaml', undefined, {
          snapshots: { outside: systemFrom(before) },
        });
        const observations = observer.observations() ?? [];
        expect(revalidate(systemFrom(before), observations)).to.equal(observations);
        if (revalidate(systemFrom(after), observations) === undefined) return;
        unchangedCount++;
        const second = resolvePath(systemFrom(after), '/w/inventory.yaml');
        expect(second.valid).to.equal(first.valid);
        if (first.valid)
          expect([...emitList(second.resolved, false)]).to.deep.equal([
            ...emitList(first.resolved, false),
          ]);
      }),
      { numRuns: 1500 },
    );
    expect(unchangedCount).to.be.greaterThan(10);
  });

  it('are not cached if a call cannot be repeated, or had two different results', () => {
    const system = memorySystem({ '/a': '1' });
    for (const ask of [
      (versions: typeof system) => versions.env,
      (versions: typeof system) => versions.now(),
      (versions: typeof system) => versions.makeFolder('/b'),
    ]) {
      const observer = observe(system);
      ask(observer.system as typeof system);
      expect(observer.observations()).to.equal(undefined);
    }
    let content = '1';
    const changing = observe({
      ...system,
      readFile: (path) => memorySystem({ '/a': content }).readFile(path),
    });
    changing.system.readFile('/a');
    expect(changing.observations()).to.have.length(1);
    content = '2';
    changing.system.readFile('/a');
    expect(changing.observations()).to.equal(undefined);
  });
});

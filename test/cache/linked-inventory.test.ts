/** The cache of an inventory that is reached through a link. */
import { mkdirSync, symlinkSync, unlinkSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { fresh, host, run, createSandbox } from '../support/cached.js';
import { inventory, files } from '../support/linked-inventory.js';

describe('the cache of an inventory that is a symbolic link', () => {
  function cachedLink(): ReturnType<typeof createSandbox> {
    const texts: Readonly<Record<string, string>> = {
      ...files,
      'inventory.yaml': inventory.replace(/^upstreams: .*\n/m, ''),
      'common.yaml': 'tags: {base: {order: 1, vars: {id: real}}}\n',
    };
    const copies = (folder: string): Record<string, string> =>
      Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]));
    const made = createSandbox({ ...copies('real'), ...copies('next') });
    symlinkSync('real/inventory.yaml', made.at('inventory.yaml'));
    expect(run(made).from).to.equal('computed');
    expect(run(made).from).to.equal('cache');
    expect(run(made, host('web1')).from).to.equal('cache');
    return made;
  }

  const changes: readonly (readonly [
    what: string,
    change: (at: (name: string) => string) => void,
  ])[] = [
    [
      'the link leads to another file of the same text',
      (at) => {
        unlinkSync(at('inventory.yaml'));
        symlinkSync('next/inventory.yaml', at('inventory.yaml'));
      },
    ],
    [
      'an included file appears beside the link',
      (at) => {
        writeFileSync(at('common.yaml'), 'tags: {base: {order: 1, vars: {id: mine}}}\n');
      },
    ],
    [
      'a template appears beside the link',
      (at) => {
        mkdirSync(at('templates'));
        writeFileSync(at('templates/inline.j2'), '');
      },
    ],
    [
      'a secret source appears beside the link',
      (at) => {
        writeFileSync(at('secrets.yaml'), '');
      },
    ],
    [
      'a template beside the real file goes away',
      (at) => {
        unlinkSync(at('real/templates/inline.j2'));
      },
    ],
  ];
  for (const [what, change] of changes) {
    it(`is not used once ${what}`, () => {
      const made = cachedLink();
      const before = run(made).text;
      change(made.at);
      const after = run(made);
      expect(after.from).to.equal('computed');
      expect(after.text).to.equal(fresh(made));
      expect(after.text).to.not.equal(before);
      expect(run(made).from).to.equal('cache');
    });
  }
});

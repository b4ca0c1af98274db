/** The cache of an inventory that is reached through a link. */
import { mkdirSync, symlinkSync, unlinkSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { fresh, host, run, createSandbox } from '../../support/cache/cached.js';
import { inventory, files } from '../../support/inventory/linked-inventory.js';

describe('the cache of an inventory that is a symbolic link', () => {
  async function cachedLink(): Promise<ReturnType<typeof createSandbox>> {
    const texts: Readonly<Record<string, string>> = {
      ...files,
      'inventory.yaml': inventory.replace(/^upstreams: .*\n/m, ''),
      'common.yaml': 'tags: {base: {order: 1, vars: {id: real}}}\n',
    };
    const copies = (folder: string): Record<string, string> =>
      Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]));
    const sandbox = createSandbox({ ...copies('real'), ...copies('next') });
    symlinkSync('real/inventory.yaml', sandbox.pathOf('inventory.yaml'));
    expect((await run(sandbox)).from).to.equal('computed');
    expect((await run(sandbox)).from).to.equal('cache');
    expect((await run(sandbox, host('web1'))).from).to.equal('cache');
    return sandbox;
  }

  const changes: readonly (readonly [
    what: string,
    change: (pathOf: (name: string) => string) => void,
  ])[] = [
    [
      'the link leads to another file with the same content',
      (pathOf) => {
        unlinkSync(pathOf('inventory.yaml'));
        symlinkSync('next/inventory.yaml', pathOf('inventory.yaml'));
      },
    ],
    [
      'an included file appears beside the link',
      (pathOf) => {
        writeFileSync(pathOf('common.yaml'), 'tags: {base: {order: 1, vars: {id: mine}}}\n');
      },
    ],
    [
      'a template appears beside the link',
      (pathOf) => {
        mkdirSync(pathOf('templates'));
        writeFileSync(pathOf('templates/inline.j2'), '');
      },
    ],
    [
      'a secret source appears beside the link',
      (pathOf) => {
        writeFileSync(pathOf('secrets.yaml'), '');
      },
    ],
    [
      'a template beside the real file is removed',
      (pathOf) => {
        unlinkSync(pathOf('real/templates/inline.j2'));
      },
    ],
  ];
  for (const [title, change] of changes) {
    it(`is not used once ${title}`, async () => {
      const sandbox = await cachedLink();
      const before = (await run(sandbox)).text;
      change(sandbox.pathOf);
      const after = await run(sandbox);
      expect(after.from).to.equal('computed');
      expect(after.text).to.equal(await fresh(sandbox));
      expect(after.text).to.not.equal(before);
      expect((await run(sandbox)).from).to.equal('cache');
    });
  }
});

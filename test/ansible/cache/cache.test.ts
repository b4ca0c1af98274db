/** The cache of `--list`: whatever changes, a second run prints what a run without a cache would. */
import {
  chmodSync,
  cpSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { expect } from 'chai';
import { revalidate, observe } from '../../../src/ansible/cache/observe.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import {
  entryOf,
  fresh,
  list,
  run,
  createSandbox,
  type Sandbox,
} from '../../support/cache/cached.js';
import { memorySystem } from '../../support/memory-system.js';
import { files, warm } from '../../support/cache/cached-fleet.js';

describe('a second run', () => {
  const harmlessChanges: [what: string, act: (sandbox: Sandbox) => void][] = [
    ['nothing changed', () => undefined],
    [
      'an unreferenced file appeared',
      ({ pathOf }) => {
        writeFileSync(pathOf('note.txt'), 'x');
      },
    ],
    [
      'the template of a config appeared',
      ({ pathOf }) => {
        writeFileSync(pathOf('x'), 'x');
      },
    ],
    [
      'an unreferenced service file changed',
      ({ pathOf }) => {
        writeFileSync(pathOf('other.yaml'), 'x');
      },
    ],
  ];
  for (const [title, act] of harmlessChanges) {
    it(`is answered from the cache if ${title}`, async () => {
      const sandbox = await warm();
      act(sandbox);
      const second = await run(sandbox);
      expect(second.from).to.equal('cache');
      expect(second.text).to.equal(await fresh(sandbox));
    });
  }

  const changes: [what: string, act: (sandbox: Sandbox) => void][] = [
    [
      'the inventory was edited',
      ({ pathOf }) => {
        writeFileSync(pathOf('inventory.yaml'), files['inventory.yaml'].replace('a: 1', 'a: 12'));
      },
    ],
    [
      'it was edited to the same size',
      ({ pathOf }) => {
        writeFileSync(pathOf('inventory.yaml'), files['inventory.yaml'].replace('a: 1', 'a: 2'));
      },
    ],
    [
      'a file was edited to the same size and given its old time',
      ({ pathOf }) => {
        utimesSync(pathOf('app.yaml'), 1000, 1000);
        writeFileSync(pathOf('app.yaml'), files['other.yaml']);
        utimesSync(pathOf('app.yaml'), 1000, 1000);
      },
    ],
    [
      'another file was renamed over it',
      ({ pathOf }) => {
        renameSync(pathOf('other.yaml'), pathOf('app.yaml'));
      },
    ],
    [
      'a new file matches a glob',
      ({ pathOf }) => {
        writeFileSync(pathOf('conf.d/two.yaml'), 'tags: {two: {}}\n');
      },
    ],
    [
      'a file that matched a glob is gone',
      ({ pathOf }) => {
        unlinkSync(pathOf('conf.d/one.yaml'));
      },
    ],
    [
      'a file that matched a glob is a folder',
      ({ pathOf }) => {
        unlinkSync(pathOf('conf.d/one.yaml'));
        mkdirSync(pathOf('conf.d/one.yaml'));
      },
    ],
    [
      'the folder of a glob is gone',
      ({ pathOf }) => {
        rmSync(pathOf('conf.d'), { recursive: true });
      },
    ],
    [
      'a link leads to another file',
      ({ pathOf }) => {
        unlinkSync(pathOf('link.yaml'));
        symlinkSync('link-b.yaml', pathOf('link.yaml'));
      },
    ],
    [
      'the folder was replaced by a copy',
      ({ folder, pathOf }) => {
        cpSync(folder, `${folder}-new`, { recursive: true });
        renameSync(folder, `${folder}-old`);
        renameSync(`${folder}-new`, folder);
        writeFileSync(pathOf('link-a.yaml'), 'tags: {link-c: {}}\n');
      },
    ],
    [
      'permissions changed',
      ({ pathOf }) => {
        chmodSync(pathOf('app.yaml'), 0o600);
      },
    ],
  ];
  for (const [title, act] of changes) {
    it(`is computed if ${title}, and cached again`, async () => {
      const sandbox = await warm();
      act(sandbox);
      const second = await run(sandbox);
      expect(second).to.include({ from: 'computed', exitCode: 0 });
      expect(second.text).to.equal(await fresh(sandbox));
      expect(await run(sandbox)).to.deep.equal({ ...second, from: 'cache' });
    });
  }

  const faults: [what: string, act: (sandbox: Sandbox) => void, message: string][] = [
    [
      'a service file is gone',
      ({ pathOf }) => {
        unlinkSync(pathOf('app.yaml'));
      },
      'app.yaml',
    ],
    [
      'the inventory is no longer valid YAML',
      ({ pathOf }) => {
        writeFileSync(pathOf('inventory.yaml'), '{');
      },
      'inventory.yaml',
    ],
    [
      'a second inventory appeared next to it',
      ({ pathOf }) => {
        writeFileSync(pathOf('inventory.yml'), 'hosts: []\n');
      },
      'contains both',
    ],
    [
      'a link leads nowhere',
      ({ pathOf }) => {
        unlinkSync(pathOf('link-a.yaml'));
      },
      'link.yaml',
    ],
  ];
  for (const [title, act, message] of faults) {
    it(`fails as without a cache if ${title}, and caches no failure`, async () => {
      const sandbox = await warm();
      act(sandbox);
      const inFolder = { ...list, file: '.' };
      for (let round = 0; round < 2; round++) {
        const answer = await run(sandbox, inFolder);
        expect(answer).to.include({ from: 'computed', exitCode: 1, text: '' });
        expect(answer.stderr).to.include(message);
      }
    });
  }

  it('detects a file that did not exist before', async () => {
    const sandbox = await warm({ 'conf.d/two.yaml': 'include: ["more/*.yaml"]\n' });
    mkdirSync(sandbox.pathOf('conf.d/more'));
    writeFileSync(sandbox.pathOf('conf.d/more/three.yaml'), 'tags: {three: {}}\n');
    const second = await run(sandbox);
    expect(second.from).to.equal('computed');
    expect(second.text)
      .to.include('"three"')
      .and.to.equal(await fresh(sandbox));
  });

  it('detects that a broken link now leads to a file that a glob matches', async () => {
    const sandbox = createSandbox(files);
    symlinkSync('link-a.yaml', sandbox.pathOf('link.yaml'));
    symlinkSync('../late', sandbox.pathOf('conf.d/late.yaml'));
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
    writeFileSync(sandbox.pathOf('late'), 'tags: {late: {}}\n');
    const second = await run(sandbox);
    expect(second.from).to.equal('computed');
    expect(second.text)
      .to.include('"late"')
      .and.to.equal(await fresh(sandbox));
  });

  it('detects that a link to an included file now leads to another one', async () => {
    const sandbox = createSandbox({
      ...files,
      'inventory.yaml': 'include: [link-a.yaml, link.yaml]\nhosts: []\n',
    });
    symlinkSync('link-a.yaml', sandbox.pathOf('link.yaml'));
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
    unlinkSync(sandbox.pathOf('link.yaml'));
    symlinkSync('link-b.yaml', sandbox.pathOf('link.yaml'));
    const second = await run(sandbox);
    expect(second.from).to.equal('computed');
    expect(second.text)
      .to.include('"link_b"')
      .and.to.equal(await fresh(sandbox));
  });

  it('does not trust recent time stamps: an edit that changes none of them is detected by the content', () => {
    // Fakes a system whose time stamps never change, which a real disk cannot be made to do.
    const world1 = memorySystem(
      { '/inventory.yaml': 'hosts: [{name: gena}]\n' },
      { now: () => 5000, changedAt: 4000 },
    );
    const observer = observe(world1);
    resolvePath(observer.system, '/inventory.yaml', undefined, { snapshots: { outside: world1 } });
    const observations = observer.observations() ?? [];
    expect(observations.filter((observation) => observation.sha256 !== undefined)).to.have.length(
      1,
    );
    const edited = memorySystem(
      { '/inventory.yaml': 'hosts: [{name: lena}]\n' },
      { now: () => 9000, changedAt: 4000 },
    );
    const disguised = {
      ...edited,
      stampOf: world1.stampOf.bind(world1),
      readFile: (path: string) => ({ ...edited.readFile(path), stamp: world1.stampOf(path) }),
    };
    expect(revalidate(disguised as typeof edited, observations)).to.equal(undefined);
    expect(revalidate(world1, observations)).to.equal(observations);
    const later = { ...world1, now: () => 6001 };
    expect(revalidate(later, observations)?.map((each) => each.sha256)).to.deep.equal(
      observations.map(() => undefined),
    );
  });

  it('needs no hash of a file once its time stamp is reliable', async () => {
    const sandbox = await warm();
    const hashes = (): number =>
      readFileSync(entryOf(sandbox), 'latin1').split('sha256').length - 1;
    expect(hashes()).to.be.greaterThan(0);
    expect((await run(sandbox, list, { later: 10_000 })).from).to.equal('cache');
    expect(hashes()).to.equal(0);
    expect(await run(sandbox)).to.deep.include({ from: 'cache', text: await fresh(sandbox) });
  });

  it('is the same from every working directory', async () => {
    const sandbox = await warm();
    const elsewhere = { ...sandbox, folder: '/' };
    const answer = await run(elsewhere, { ...list, file: sandbox.pathOf('inventory.yaml') });
    expect(answer).to.deep.include({ from: 'cache', text: await fresh(sandbox) });
  });
});

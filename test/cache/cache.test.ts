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
import { revalidate, observe } from '../../src/cache/observe.js';
import { resolvePath } from '../../src/pipeline.js';
import { entryOf, fresh, list, run, createSandbox, type Sandbox } from '../support/cached.js';
import { memorySystem } from '../support/memory-system.js';
import { files, warm } from '../support/cached-fleet.js';

describe('a second run', () => {
  const kept: [what: string, act: (within: Sandbox) => void][] = [
    ['nothing changed', () => undefined],
    [
      'a file that nothing names appeared',
      ({ at }) => {
        writeFileSync(at('note.txt'), 'x');
      },
    ],
    [
      'the template of a config appeared',
      ({ at }) => {
        writeFileSync(at('x'), 'x');
      },
    ],
    [
      'a service file that is not named changed',
      ({ at }) => {
        writeFileSync(at('other.yaml'), 'x');
      },
    ],
  ];
  for (const [what, act] of kept) {
    it(`is answered from the cache if ${what}`, () => {
      const made = warm();
      act(made);
      const second = run(made);
      expect(second.from).to.equal('cache');
      expect(second.text).to.equal(fresh(made));
    });
  }

  const changes: [what: string, act: (within: Sandbox) => void][] = [
    [
      'the inventory was edited',
      ({ at }) => {
        writeFileSync(at('inventory.yaml'), files['inventory.yaml'].replace('a: 1', 'a: 12'));
      },
    ],
    [
      'it was edited to the same size',
      ({ at }) => {
        writeFileSync(at('inventory.yaml'), files['inventory.yaml'].replace('a: 1', 'a: 2'));
      },
    ],
    [
      'a file was edited to the same size and given its old time',
      ({ at }) => {
        utimesSync(at('app.yaml'), 1000, 1000);
        writeFileSync(at('app.yaml'), files['other.yaml']);
        utimesSync(at('app.yaml'), 1000, 1000);
      },
    ],
    [
      'another file was renamed over it',
      ({ at }) => {
        renameSync(at('other.yaml'), at('app.yaml'));
      },
    ],
    [
      'a new file matches a glob',
      ({ at }) => {
        writeFileSync(at('conf.d/two.yaml'), 'tags: {two: {}}\n');
      },
    ],
    [
      'a file that matched a glob is gone',
      ({ at }) => {
        unlinkSync(at('conf.d/one.yaml'));
      },
    ],
    [
      'a file that matched a glob is a folder',
      ({ at }) => {
        unlinkSync(at('conf.d/one.yaml'));
        mkdirSync(at('conf.d/one.yaml'));
      },
    ],
    [
      'the folder of a glob is gone',
      ({ at }) => {
        rmSync(at('conf.d'), { recursive: true });
      },
    ],
    [
      'a link leads to another file',
      ({ at }) => {
        unlinkSync(at('link.yaml'));
        symlinkSync('link-b.yaml', at('link.yaml'));
      },
    ],
    [
      'the folder is another one with the same files',
      ({ folder, at }) => {
        cpSync(folder, `${folder}-new`, { recursive: true });
        renameSync(folder, `${folder}-old`);
        renameSync(`${folder}-new`, folder);
        writeFileSync(at('link-a.yaml'), 'tags: {link-c: {}}\n');
      },
    ],
    [
      'permissions changed',
      ({ at }) => {
        chmodSync(at('app.yaml'), 0o600);
      },
    ],
  ];
  for (const [what, act] of changes) {
    it(`is computed if ${what}, and cached again`, () => {
      const made = warm();
      act(made);
      const second = run(made);
      expect(second).to.include({ from: 'computed', exitCode: 0 });
      expect(second.text).to.equal(fresh(made));
      expect(run(made)).to.deep.equal({ ...second, from: 'cache' });
    });
  }

  const faults: [what: string, act: (within: Sandbox) => void, told: string][] = [
    [
      'a service file is gone',
      ({ at }) => {
        unlinkSync(at('app.yaml'));
      },
      'app.yaml',
    ],
    [
      'the inventory is no longer valid YAML',
      ({ at }) => {
        writeFileSync(at('inventory.yaml'), '{');
      },
      'inventory.yaml',
    ],
    [
      'a second inventory stands beside it',
      ({ at }) => {
        writeFileSync(at('inventory.yml'), 'hosts: []\n');
      },
      'contains both',
    ],
    [
      'a link leads nowhere',
      ({ at }) => {
        unlinkSync(at('link-a.yaml'));
      },
      'link.yaml',
    ],
  ];
  for (const [what, act, told] of faults) {
    it(`fails as without a cache if ${what}, and caches no failure`, () => {
      const made = warm();
      act(made);
      const inFolder = { ...list, file: '.' };
      for (let round = 0; round < 2; round++) {
        const answer = run(made, inFolder);
        expect(answer).to.include({ from: 'computed', exitCode: 1, text: '' });
        expect(answer.stderr).to.include(told);
      }
    });
  }

  it('detects a file that did not exist before', () => {
    const made = warm({ 'conf.d/two.yaml': 'include: ["more/*.yaml"]\n' });
    mkdirSync(made.at('conf.d/more'));
    writeFileSync(made.at('conf.d/more/three.yaml'), 'tags: {three: {}}\n');
    const second = run(made);
    expect(second.from).to.equal('computed');
    expect(second.text).to.include('"three"').and.to.equal(fresh(made));
  });

  it('detects that a broken link now leads to a file that a glob matches', () => {
    const made = createSandbox(files);
    symlinkSync('link-a.yaml', made.at('link.yaml'));
    symlinkSync('../late', made.at('conf.d/late.yaml'));
    run(made);
    expect(run(made).from).to.equal('cache');
    writeFileSync(made.at('late'), 'tags: {late: {}}\n');
    const second = run(made);
    expect(second.from).to.equal('computed');
    expect(second.text).to.include('"late"').and.to.equal(fresh(made));
  });

  it('detects that a link to an included file now leads to another one', () => {
    const made = createSandbox({
      ...files,
      'inventory.yaml': 'include: [link-a.yaml, link.yaml]\nhosts: []\n',
    });
    symlinkSync('link-a.yaml', made.at('link.yaml'));
    run(made);
    expect(run(made).from).to.equal('cache');
    unlinkSync(made.at('link.yaml'));
    symlinkSync('link-b.yaml', made.at('link.yaml'));
    const second = run(made);
    expect(second.from).to.equal('computed');
    expect(second.text).to.include('"link_b"').and.to.equal(fresh(made));
  });

  it('does not trust recent time stamps: an edit that changes none of them is detected by the content', () => {
    // What the disk cannot be made to do, a system can be: all stamps of a file are equal.
    const world1 = memorySystem(
      { '/inventory.yaml': 'hosts: [{name: gena}]\n' },
      { now: () => 5000, changedAt: 4000 },
    );
    const observer = observe(world1);
    resolvePath(observer.system, '/inventory.yaml');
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

  it('needs no hash of a file once its time stamp is reliable', () => {
    const made = warm();
    const hashes = (): number => readFileSync(entryOf(made), 'latin1').split('sha256').length - 1;
    expect(hashes()).to.be.greaterThan(0);
    expect(run(made, list, { later: 10_000 }).from).to.equal('cache');
    expect(hashes()).to.equal(0);
    expect(run(made)).to.deep.include({ from: 'cache', text: fresh(made) });
  });

  it('is the same from every working directory', () => {
    const made = warm();
    const elsewhere = { ...made, folder: '/' };
    const answer = run(elsewhere, { ...list, file: made.at('inventory.yaml') });
    expect(answer).to.deep.include({ from: 'cache', text: fresh(made) });
  });
});

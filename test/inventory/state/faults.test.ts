/**
 * After a crash, a full disk or interference from another process, either the old or the new state
 * is intact. Faults and crashes are injected at every step. See `processes.test.ts` for real
 * processes.
 */
import { expect } from 'chai';
import type { Machine } from '../../../src/base/platform/machine.js';
import type { System, WriteFailure } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemorySystem } from '../../support/memory-system.js';

const inventory = 'hosts: []\nexports:\n  zone: {value: example.org}\n  count: {type: integer}\n';
const path = '/net/inventory.yaml';

const state = '/net/.inventory.state.json';

type Step = 'createDurably' | 'rename' | 'remove' | 'syncFolder';

const steps: readonly Step[] = ['createDurably', 'rename', 'remove', 'syncFolder'];

class Crash extends Error {}

interface Mutable {
  serial: number;
  exports: { count: { value: number } };
}

/** Every kind of command that changes a state. `count` starts at 1. */
const ways: readonly { readonly args: readonly string[]; readonly count: number }[] = [
  { args: ['apply', '--set', 'count=2'], count: 2 },
  { args: ['state', 'rollback', '1'], count: 0 },
  { args: ['state', 'push', '/net/pushed.json'], count: 7 },
];

/** Wraps a system so that step number `index` calls `instead`, and counts the steps. */
function failing(
  system: MemorySystem,
  index: number,
  instead: (step: Step, act: () => unknown) => unknown,
): { readonly system: System; readonly count: () => number } {
  let count = 0;
  const machine = system.machine();
  const wrapped = Object.fromEntries(
    steps.map((step) => [
      step,
      (...stepArgs: readonly unknown[]) => {
        const act = (): unknown =>
          (machine[step] as (...stepArgs: readonly unknown[]) => unknown)(...stepArgs);
        return count++ === index ? instead(step, act) : act();
      },
    ]),
  );
  const broken = { ...machine, ...wrapped };
  return { system: { ...system, machine: () => broken }, count: () => count };
}

async function applied(): Promise<MemorySystem> {
  const system = memorySystem({ [path]: inventory }, { cwd: '/net' });
  for (const count of ['count=0', 'count=1'])
    expect((await runCommandLine(system, ['apply', '--set', count])).exitCode).to.equal(0);
  const text = system.files.get(state);
  const pushed = JSON.parse(typeof text === 'string' ? text : '') as Mutable;
  pushed.serial = 9;
  pushed.exports.count.value = 7;
  (system.files as Map<string, string>).set('/net/pushed.json', JSON.stringify(pushed));
  return system;
}

/** Returns the earlier versions by name, and asserts that each is intact. */
function versionsIn(system: MemorySystem): ReadonlyMap<string, number> {
  const versions = [...system.files].flatMap(([name, text]): [string, number][] => {
    const serial = /\.history\/(\d+\.json)$/.exec(name)?.[1];
    return serial === undefined || typeof text !== 'string' ? [] : [[serial, valueIn(text)]];
  });
  return new Map(versions);
}

function valueIn(text: string): number {
  return (JSON.parse(text) as { exports: { count: { value: number } } }).exports.count.value;
}

function countIn(system: MemorySystem): number {
  const text = system.files.get(state);
  return valueIn(typeof text === 'string' ? text : '');
}

function namesIn(system: MemorySystem): string[] {
  return [...system.files.keys()].filter(
    (name) =>
      ![path, state, '/net/pushed.json'].includes(name) &&
      !/\.state\.history(?:\/\d+\.json)?$/.test(name),
  );
}

describe('a state survives', () => {
  const noSpace: WriteFailure = { failure: 'io-error', detail: 'no space left on device' };

  for (const { args, count } of ways)
    it(`a full disk at every step of \`${args.slice(0, 2).join(' ')}\`: the old state stays, nothing else is left, and the next apply succeeds`, async () => {
      let failures = 0;
      for (let index = 0; ; index++) {
        const system = await applied();
        const before = system.files.get(state);
        const faulty = failing(system, index, (step) =>
          step === 'createDurably' || step === 'rename' ? noSpace : undefined,
        );
        const { exitCode, stdout, stderr } = await runCommandLine(faulty.system, args);
        if (faulty.count() <= index) break;
        if (exitCode === 1) {
          failures++;
          expect(stdout).to.equal('');
          expect(stderr).to.match(
            /^inventory\.yaml:1:1: error: the (state|lock) `\/net\/\.inventory\.state\.json(\.lock)?` cannot be written(, because its current version cannot be saved in `\/net\/\.inventory\.state\.history`)?: no space left on device.*\[state\/unwritable\]\n$/,
          );
          expect(system.files.get(state)).to.equal(before);
          expect(namesIn(system)).to.deep.equal([]);
        } else expect(countIn(system)).to.equal(count);
        await expectRecovery(system);
      }
      expect(failures).to.equal(5);
    });

  /**
   * Asserts that the next apply from another process succeeds, cleans up, and finds every earlier
   * version intact.
   */
  async function expectRecovery(system: MemorySystem): Promise<void> {
    const otherMachine = { ...system.machine(), processId: 3, isRunning: (id: number) => id === 3 };
    const next = await runCommandLine({ ...system, machine: () => otherMachine }, [
      'apply',
      '--set',
      'count=3',
    ]);
    expect(next.stderr).to.equal('');
    expect(countIn(system)).to.equal(3);
    expect(namesIn(system)).to.deep.equal([]);
    expect([...versionsIn(system)].slice(0, 2)).to.deep.equal([
      ['1.json', 0],
      ['2.json', 1],
    ]);
  }

  for (const { args, count } of ways)
    for (const when of ['before', 'after'] as const)
      it(`a crash ${when} every step of \`${args.slice(0, 2).join(' ')}\`: the state is complete, and the next apply succeeds and cleans up`, async () => {
        let crashes = 0;
        for (let index = 0; ; index++) {
          const system = await applied();
          const faulty = failing(system, index, (_, act) => {
            if (when === 'after') act();
            throw new Crash();
          });
          // A dead process does nothing more, not even its error handling.
          const gone = failing(system, Infinity, () => undefined);
          const outcome = await runCommandLine(stopAfter(faulty.system, gone.system), args).catch(
            (error: unknown) => error,
          );
          if (faulty.count() <= index) break;
          expect(outcome).to.be.instanceOf(Crash);
          crashes++;
          expect([1, count]).to.include(countIn(system));
          await expectRecovery(system);
        }
        expect(crashes).to.be.greaterThan(7);
      });

  it('a crash at every step while a stale lock is taken over', async () => {
    for (const when of ['before', 'after'] as const) {
      for (let index = 0; ; index++) {
        const system = await applied();
        const record = {
          id: 'x',
          owner: 'berta@build1',
          operation: 'apply',
          created: '1970-01-01T00:00:00Z',
          expires: '1970-01-01T00:10:00Z',
          processId: 2,
          processSpace: 'build1',
        };
        expect(
          system.machine().createDurably(`${state}.lock`, JSON.stringify(record), 0o644),
        ).to.equal(undefined);
        const faulty = failing(system, index, (_, act) => {
          if (when === 'after') act();
          throw new Crash();
        });
        const outcome = await runCommandLine(stopAfter(faulty.system, system), [
          'apply',
          '--set',
          'count=2',
        ]).catch((error: unknown) => error);
        if (faulty.count() <= index) break;
        expect(outcome).to.be.instanceOf(Crash);
        const otherMachine = {
          ...system.machine(),
          processId: 3,
          isRunning: (id: number) => id === 3,
        };
        expect(
          (
            await runCommandLine({ ...system, machine: () => otherMachine }, [
              'apply',
              '--set',
              'count=3',
            ])
          ).stderr,
        ).to.equal('');
        expect(countIn(system)).to.equal(3);
        expect(namesIn(system)).to.deep.equal([]);
      }
    }
  });

  it('the loss of its lock: nothing is written', async () => {
    const system = await applied();
    const before = system.files.get(state);
    const files = system.files as Map<string, string>;
    const machine = system.machine();
    const robbed: Machine = {
      ...machine,
      createDurably: (target, text, mode) => {
        const result = machine.createDurably(target, text, mode);
        if (target.endsWith('.lock')) files.set(target, String(text).replace('anna@', 'berta@'));
        return result;
      },
    };
    const { exitCode, stderr } = await runCommandLine({ ...system, machine: () => robbed }, [
      'apply',
      '--set',
      'count=2',
    ]);
    expect(exitCode).to.equal(1);
    expect(stderr).to.include(
      'the lock on `/net/.inventory.state.json` was lost before the state was written; nothing was changed',
    );
    expect(system.files.get(state)).to.equal(before);
    expect(files.get(`${state}.lock`)).to.include('berta@');
  });

  const unreadable: readonly [string, Parameters<typeof memorySystem>[0], string][] = [
    [
      'a state that may not be read',
      { [state]: { failure: 'forbidden', detail: 'permission denied' } },
      'state/unreadable: the state `/net/.inventory.state.json` cannot be read: permission denied',
    ],
    [
      'a folder in its place',
      { [state]: { folder: true } },
      'state/unreadable: the state `/net/.inventory.state.json` cannot be read: it is a folder',
    ],
    [
      'bytes that are not text',
      { [state]: Uint8Array.of(0x7b, 0xff, 0x7d) },
      'state/invalid: the state `/net/.inventory.state.json` is not valid UTF-8 text',
    ],
    [
      'a lock that may not be read',
      { [`${state}.lock`]: { failure: 'forbidden', detail: 'permission denied' } },
      'state/unreadable: the lock `/net/.inventory.state.json.lock` cannot be read: permission denied',
    ],
  ];
  for (const [title, entries, expected] of unreadable) {
    it(`${title}: an error, and nothing changes`, async () => {
      const system = memorySystem({ [path]: inventory, ...entries }, { cwd: '/net' });
      const before = new Map(system.files);
      const { exitCode, stderr } = await runCommandLine(system, ['apply']);
      expect(exitCode).to.equal(1);
      const [code = '', message = ''] = expected.split(/: (.*)/s);
      expect(stderr).to.include(message).and.to.include(`[${code}]`);
      expect(system.files).to.deep.equal(before);
    });
  }

  /** Behaves like `first` until it crashes. After that, every write fails. */
  function stopAfter(first: System, rest: System): System {
    let isDead = false;
    const silent = Object.fromEntries(
      steps.map((step) => [
        step,
        () => {
          throw new Crash();
        },
      ]),
    );
    const machine = first.machine();
    const watched = Object.fromEntries(
      steps.map((step) => [
        step,
        (...stepArgs: readonly unknown[]) => {
          if (isDead) throw new Crash();
          try {
            return (machine[step] as (...stepArgs: readonly unknown[]) => unknown)(...stepArgs);
          } catch (error) {
            isDead = true;
            throw error;
          }
        },
      ]),
    );
    return { ...rest, machine: () => ({ ...machine, ...(isDead ? silent : watched) }) };
  }
});

/** The lock of a killed run is stale at once, even if its process ID is still, or again, in use. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import {
  newRecord,
  recordText,
  staleness,
  type LockRecord,
} from '../../../src/inventory/state/lock-record.js';

const judge = (changes: Partial<LockRecord>): string | undefined =>
  staleness(nodeSystem, recordText({ ...newRecord(nodeSystem, 'apply', 600_000), ...changes }), 0);

describe('the owner of a lock', () => {
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });

  it('lives while it runs, also if the lock does not say when it started', () => {
    expect([judge({}), judge({ processStart: undefined })]).to.deep.equal([undefined, undefined]);
  });

  it('is dead if a later process has its ID', () => {
    expect(judge({ processStart: '0' })).to.equal('dead');
  });

  it('is dead if its parent never waits for it', async () => {
    const parent = spawn('/bin/sh', ['-c', 'sleep 600 & echo $!; exec sleep 600']);
    const processId = Number(String(await once(parent.stdout, 'data')));
    const statusOf = (id = 0): string => readFileSync(`/proc/${id}/stat`, 'utf8');
    try {
      while (!statusOf(parent.pid).includes('(sleep)')) await setTimeout(10);
      const owner = { processId, processStart: nodeSystem.machine().startOf?.(processId) };
      expect(judge(owner)).to.equal(undefined);
      process.kill(processId, 'SIGKILL');
      while (!statusOf(processId).includes(') Z ')) await setTimeout(10);
      expect(judge(owner)).to.equal('dead');
    } finally {
      process.kill(processId, 'SIGKILL');
      parent.kill();
    }
  });
});

/**
 * A signal after a request of `apply` leaves a whole state in S3, and nothing in the way of the next run.
 * FAULT_STEPS sets how many requests are tried.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { pickSteps, runWithFault, type Place } from '../../support/faulty-runs.js';
import { startS3, type S3Service } from '../../support/inventory/s3.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

describe('`apply` to a state in S3 survives', function () {
  let service: S3Service;
  let place: Place;
  let steps: readonly number[];

  async function succeed(line: string): Promise<string> {
    const result = await runCommandLine(overlay(nodeSystem, place), line.split(' '));
    expect(result, line).to.include({ exitCode: 0, stderr: '' });
    return result.stdout.trim();
  }

  before(async () => {
    service = await startS3();
    const env = {
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ACCESS_KEY_ID: service.full.accessKeyId,
      AWS_SECRET_ACCESS_KEY: service.full.secretAccessKey,
    };
    place = { cwd: temporaryFolder('s3'), env };
    writeFileSync(
      join(place.cwd, 'inventory.yaml'),
      `hosts: []
exports: {a: {type: string}, b: {type: string}}
state: {type: s3, bucket: ${service.bucket}, key: k, region: eu-central-1, endpoint: "${service.url}"}
`,
    );
    await succeed('apply --set a=first --set b=first');
    steps = pickSteps(
      await runWithFault(place, 'apply --set a=old'),
      Number(process.env.FAULT_STEPS ?? 4),
    );
  });
  after(() => service.stop());

  for (const signal of ['SIGINT', 'SIGKILL'] as const)
    it(signal, async () => {
      const values = new Set<string>();
      for (const step of steps) {
        const { status, stderr } = await runWithFault(place, 'apply --set a=new', signal, step);
        expect(status, stderr).to.equal(signal);
        values.add(await succeed('exports a --raw'));
        // Only a run on the same machine can tell that the owner of a lock has died.
        if (signal === 'SIGINT')
          expect(JSON.parse(await succeed('state show --json')), `step ${step}`).to.include({
            lock: null,
          });
        await succeed(`apply --lock-timeout 0 --set a=old --set b=${signal}${step}`);
      }
      expect([...values]).to.deep.equal(['old', 'new']);
    });

  it('a second run at the same time', async () => {
    await Promise.all(['a', 'b'].map((name) => succeed(`apply --lock-timeout 99 --set ${name}=x`)));
    expect([await succeed('exports a --raw'), await succeed('exports b --raw')]).to.deep.equal([
      'x',
      'x',
    ]);
  });
});

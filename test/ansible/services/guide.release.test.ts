/** The guide to services, followed to its end. Every ssh connection leads to a throw-away host. */
import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startHost } from '../../../scripts/tools/throw-away-host.mjs';
import { ansibleVersions, projectRoot } from '../../support/ansible.js';
import { Reader } from '../../support/pages/reader.js';
import { matchesOutput, stepsOf } from '../../support/pages/steps.js';

const steps = stepsOf(readFileSync(join(projectRoot, 'docs/guides/services.md'), 'utf8'));

describe('the guide to services', function () {
  it('works as shown', async () => {
    const ansible = (await ansibleVersions()).at(-1);
    if (ansible === undefined) throw new Error('no ansible-core is available');
    const reader = new Reader(ansible);
    const host = await startHost();
    try {
      for (const step of steps) {
        if (step.kind === 'file') reader.save(step.path, step.text);
        if (step.kind === 'needs') Object.assign(reader.env, host.env);
        if (step.kind !== 'command') continue;
        const { exitCode, output } = await reader.run(step.text);
        const isShown = step.output.trim() === '' || matchesOutput(step.output, output);
        expect([exitCode, isShown], `${step.text}\n${output}`).to.deep.equal([step.exitCode, true]);
      }
    } finally {
      await host.stop();
    }
  });
});

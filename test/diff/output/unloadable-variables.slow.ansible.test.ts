/** A file of variables that a change breaks. */
import { expect } from 'chai';
import { reviewWith, setting } from '../../support/diff/review-project.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';

const [server] = await importServers(1);
const { runIn } = reviewWith(server);

describe('a file of variables that no longer loads', () => {
  it('is one failure, and its variables are listed only with -v', async () => {
    const { root, commit } = testRepository({
      ...setting('hosts'),
      hosts: 'web1\n',
      'host_vars/web1.yml': 'size: 1\nport: 80\n',
      'site.yml': '- {hosts: all, tasks: [command: "open {{ port }}"]}\n',
    });
    commit({ 'host_vars/web1.yml': 'size: 1\nport: {{ 80 }}\n' });
    const { stdout, exitCode } = await runIn(root, 'main~1 main --fail-on failure');
    expect(stdout, stdout).to.include('1 file fails to load').and.not.include('variable size');
    expect(exitCode).to.equal(1);
    expect((await runIn(root, 'main~1 main --fail-on failure -v')).stdout).to.include(
      'variable size',
    );
  });
});

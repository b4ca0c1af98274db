/** A project may keep an inventory whose hosts are commented out, as a sample for its users. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { reviewWith, setting } from '../../support/review-project.js';

const [server] = await importServers(1);
const { project } = reviewWith(server);

describe('an edit of group_vars that no host gets', () => {
  const sample = '[web]\n# web1\n';
  const variables = 'site: here\nsize: 1\nspare: 1\n';

  function review(hosts: string, group: string, name: string, flags = '') {
    const path = `group_vars/${group}.yml`;
    return project(
      { ...setting('hosts.ini'), 'hosts.ini': hosts, [path]: variables },
      { [path]: variables.replace(`${name}: 1`, `${name}: 2`) },
    ).diff(flags);
  }

  for (const group of ['all', 'web'])
    for (const flags of ['', '-r'])
      it(`is compared for an imagined host if the inventory has none: ${group} ${flags}`, async () => {
        const { exitCode, stdout } = await review(sample, group, 'size', flags);
        expect(exitCode).to.equal(1);
        expect(stdout)
          .to.include('a host of web (there is none yet)')
          .and.include('register 1 → register 2');
      });

  for (const [title, hosts, name] of [
    ['no task reads the variable', sample, 'spare'],
    ['the inventory has hosts in other groups', `${sample}[db]\ndb1\n`, 'size'],
  ] as const)
    it(`is idle if ${title}`, async () => {
      const { exitCode, stdout } = await review(hosts, 'web', name, '-v');
      expect(exitCode).to.equal(0);
      expect(stdout).to.include(`${name}  every host keeps its value`);
    });
});

/** The collection passes what Galaxy servers run on an upload. Nothing here needs a network. */
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { run, type RunResult } from '../../../scripts/tools/ansible-core.mjs';
import { findGalaxyImporter } from '../../../scripts/tools/python-tools.mjs';
import { version } from '../../../src/base/platform/version.js';
import { projectRoot, temporaryFolder } from '../../support/ansible.js';
import { withCollection } from '../../support/plugin.js';
import { temporaryHome } from '../../support/isolate/home.js';

const programs = await findGalaxyImporter();

function runIn(cwd: string, program: string, ...args: string[]): Promise<RunResult> {
  const env = {
    ...withCollection,
    PATH: [programs, process.env.PATH].join(delimiter),
    HOME: temporaryHome(),
    PYTHONPATH: withCollection.ANSIBLE_COLLECTIONS_PATH,
    LC_ALL: 'C.UTF-8',
    // `lint.system.test.ts` runs it with a stricter profile.
    GALAXY_IMPORTER_RUN_ANSIBLE_LINT: 'false',
    // The program's changelog covers the collection.
    GALAXY_IMPORTER_CHECK_CHANGELOG: 'false',
  };
  return run(join(programs, program), args, { cwd, env });
}

const validateModules = `
import ansible_test, os, runpy, sys
sys.path.insert(0, os.path.join(ansible_test.__path__[0], '_util/controller/sanity/validate-modules'))
runpy.run_path(os.path.join(sys.path[0], 'validate.py'), run_name='__main__')
`;

describe('the collection', function () {
  it('is accepted by galaxy-importer without a warning', async () => {
    const cwd = temporaryFolder('galaxy');
    await runIn(
      cwd,
      'ansible-galaxy',
      'collection',
      'build',
      join(projectRoot, 'packages/collection'),
    );
    const archive = `inventory_script-core-${version}.tar.gz`;
    const { code, stdout, stderr } = await runIn(
      cwd,
      'python',
      '-m',
      'galaxy_importer.main',
      archive,
    );
    expect(code, stdout + stderr).to.equal(0);
    expect(stdout + stderr)
      .to.include('completed successfully')
      .and.not.match(/WARNING|ERROR/);
  });

  for (const [type, folder] of [
    ['module', 'modules'],
    ['inventory', 'inventory'],
    ['lookup', 'lookup'],
  ] as const)
    it(`has documentation of each ${type} that validate-modules accepts`, async () => {
      const path = 'ansible_collections/inventory_script/core';
      const { stdout, stderr } = await runIn(
        join(withCollection.ANSIBLE_COLLECTIONS_PATH, path),
        'python',
        ...['-c', validateModules, '--format=json', '--arg-spec', `--plugin-type=${type}`],
        ...[`--collection=${path}`, `--collection-version=${version}`, `plugins/${folder}`],
      );
      expect(stdout, stderr).to.match(/^\{/);
      const reports = JSON.parse(stdout) as Record<
        string,
        { errors: { code: string; msg: string }[] }
      >;
      expect(reports).to.not.be.empty;
      const errors = Object.entries(reports).flatMap(([file, report]) =>
        report.errors.map(({ code, msg }) => `${code} ${file}: ${msg}`),
      );
      // That rule is for collections under Ansible's own licence.
      expect(errors.filter((error) => !error.startsWith('missing-gplv3-license'))).to.deep.equal(
        [],
      );
    });
});

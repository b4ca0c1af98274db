/** Wherever an inventory lies, `diff` compares the tasks of the project, and Markdown shows only the hosts that the project has. */
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { below, plays, reviewWith, setting, task } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn, project } = reviewWith(server);

const planted = {
  hosts: '[web]\nplanted1 ansible_host=192.0.2.77\n',
  'host_vars/planted1.yml': 'site: planted-site\nsize: 76007\n',
};
const anyPlanted = /planted|192\.0\.2|76007/;
const tracked = { 'public/hosts': '[web]\nweb1 site=a size=1\n' };
const ignoring = { '.gitignore': 'private/\n' };

const outside = temporaryFolder('outside');
writeFiles(outside, planted);
const other = testRepository(planted);

interface Row {
  readonly title: string;
  /** What the project commits. */
  readonly files: Files;
  /** Adds the inventory after that commit. */
  readonly add?: (repository: ReturnType<typeof testRepository>) => void;
  readonly isPrivate: boolean;
}

const clone: Row['add'] = ({ git }) => void git('clone', '--quiet', other.root, 'private');
const inPrivate = setting('private/hosts');

const rows: readonly Row[] = [
  {
    title: 'an ignored file',
    files: { ...inPrivate, ...ignoring, ...below('private', planted) },
    isPrivate: true,
  },
  { title: 'a file outside', files: setting(`${outside}/hosts`), isPrivate: true },
  { title: 'a file in another repository', files: setting(`${other.root}/hosts`), isPrivate: true },
  {
    title: 'a file outside, merged with a tracked one',
    files: { ...tracked, ...setting(`public/hosts,${outside}/hosts`) },
    isPrivate: true,
  },
  {
    title: 'a tracked link to a file outside',
    files: {
      ...setting('hosts'),
      hosts: { linkTo: `${outside}/hosts` },
      'group_vars/all.yml': 'site: a\nsize: 1\n',
    },
    isPrivate: true,
  },
  { title: 'an ignored clone', files: { ...inPrivate, ...ignoring }, add: clone, isPrivate: true },
  { title: 'a clone that is not ignored', files: inPrivate, add: clone, isPrivate: true },
  {
    title: 'a submodule',
    files: inPrivate,
    add: ({ git, commit }) => {
      git('submodule', '--quiet', 'add', other.root, 'private');
      commit({});
    },
    isPrivate: false,
  },
];

const places = [
  ['the top', '.'],
  ['a subfolder', 'roles/app'],
] as const;

/** Each row runs from both places, and with and without `-r`. The pairs of these take turns, and a release tries them all. */
const listRuns = (row: number) =>
  places.flatMap(([place, folder], at) =>
    ['', '-r']
      .filter((_, turn) => process.env.ALL_RECORDS === '1' || (row + at) % 2 === turn)
      .map((search) => ({ place, folder, search })),
  );

for (const [index, { title, files, add, isPrivate }] of rows.entries())
  describe(`an inventory that is ${title}`, () => {
    for (const { place, folder, search } of listRuns(index))
      it(`is ${isPrivate ? 'private' : 'public'} for \`diff ${search}\` from ${place}`, async () => {
        const repository = testRepository({ ...plays, ...files });
        add?.(repository);
        const diff = (flags: string) =>
          runIn(join(repository.root, folder), `HEAD ${search} ${flags}`);
        repository.write({ ...task('enrol'), 'group_vars/web.yml': 'port: 8080\n' });

        const tasks = await diff('--tasks');
        expect(tasks.exitCode, tasks.stderr).to.equal(1);
        expect(tasks.stdout).to.include('planted1').and.include('enrol');
        expect(tasks.stdout.includes('from outside Git'), tasks.stdout).to.equal(isPrivate);

        for (const flags of ['--markdown', '--markdown --tasks --without-hosts']) {
          const { exitCode, stdout, stderr } = await diff(flags);
          const hasHosts = !isPrivate || flags.includes('--without-hosts');
          expect(exitCode, flags + stdout + stderr).to.equal(hasHosts ? 1 : 2);
          expect(stdout, flags).to.include(
            flags.includes('--tasks') ? 'enrol' : 'port  <redacted>',
          );
          expect(anyPlanted.test(stdout + stderr), stdout + stderr).to.equal(!isPrivate);
        }

        // Without `--tasks`, the revisions may be those of the inventory, which the review then says.
        const plain = await diff('');
        expect(plain.exitCode, plain.stderr).to.be.below(2);
        expect(plain.stdout).to.match(/8080|edits outside it are not compared/);

        repository.write({ 'roles/app/tasks/main.yml': '- command: "enrol {{ sise }}"\n' });
        const gate = await diff('--tasks --fail-on failure');
        expect(gate.exitCode, gate.stdout + gate.stderr).to.equal(1);
        expect(gate.stdout).to.include('sise');
      });
  });

describe('Markdown', () => {
  for (const search of ['', '-r']) {
    it(`shows the hosts of a new file with \`diff ${search}\``, async () => {
      const { root, write } = testRepository({ ...plays, ...inPrivate });
      write(below('private', planted));
      for (const folder of ['.', 'roles/app']) {
        const { exitCode, stdout } = await runIn(join(root, folder), `--markdown ${search}`);
        expect(exitCode).to.equal(1);
        expect(stdout).to.include('planted1');
      }
    });

    it(`shows the hosts of both paths in \`diff ${search} PATH PATH\``, async () => {
      const { root } = testRepository({ ...plays, ...tracked });
      const { exitCode, stdout } = await runIn(root, `public ${outside} --markdown ${search}`);
      expect(exitCode).to.equal(1);
      expect(stdout).to.include('planted1');
    });

    it(`hides an inventory that only the old side names with \`diff ${search}\``, async () => {
      const { diff } = project(
        { ...tracked, ...setting(`public/hosts,${outside}/hosts`) },
        { ...setting('public/hosts'), ...task('enrol') },
      );
      expect((await diff(search)).stdout).to.include('planted1');
      const { stdout, stderr } = await diff(`--markdown ${search}`);
      expect(stdout).to.include('is kept out of Git');
      expect(stdout + stderr).to.not.match(anyPlanted);
    });

    it(`hides a named inventory of another repository with \`diff ${search}\``, async () => {
      const edited = testRepository(planted);
      edited.write({ 'host_vars/planted1.yml': 'size: 76008\n' });
      const { root } = testRepository(plays);
      for (const name of [`-i ${edited.root}`, edited.root]) {
        expect((await runIn(root, `${name} ${search}`)).stdout).to.include('76007 → 76008');
        const { exitCode, stdout, stderr } = await runIn(root, `${name} ${search} --markdown`);
        expect(exitCode).to.equal(2);
        expect(stdout).to.include('is kept out of Git');
        expect(stdout + stderr).to.not.match(anyPlanted);
      }
    });
  }
});

it('the gate compares the playbooks if they are a clone within the repository of the inventory', async () => {
  const { root, git } = testRepository({ ...planted, '.gitignore': 'plays/\n' });
  git('clone', '--quiet', testRepository({ ...plays, ...setting('../hosts') }).root, 'plays');
  writeFiles(join(root, 'plays'), {
    'roles/app/tasks/main.yml': '- command: "enrol {{ sise }}"\n',
  });
  for (const search of ['', '-r']) {
    const gate = await runIn(join(root, 'plays'), `--tasks --fail-on failure ${search}`);
    expect(gate.exitCode, gate.stdout + gate.stderr).to.equal(1);
    const { stdout } = await runIn(join(root, 'plays'), `--tasks --markdown ${search}`);
    expect(stdout).to.include('sise').and.not.match(anyPlanted);
  }
});

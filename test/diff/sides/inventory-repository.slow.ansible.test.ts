/** Whose revisions `diff` compares if the inventory is a Git repository of its own inside the project. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { plays, reviewWith, setting, task } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn } = reviewWith(server);

const notice = 'those of the Git repository private, so edits outside it are not compared';
const formats = {
  hosts: (size: number) => `[web]\nweb1 site=a size=${size}\n`,
  'inventory.yaml': (size: number) =>
    `plugin: inventory-script\ntags: {web: {}}\nhosts: [{name: web1, tags: [web], vars: {site: a, size: ${size}}}]\n`,
};

for (const [name, textOf] of Object.entries(formats))
  describe(`private/${name}`, () => {
    const named = `-i private/${name}`;

    /** The last commit of the inventory changes a value, and that of the project a task. */
    function openProject(command: string, beside: Files = {}) {
      const inventory = testRepository({ ...beside, [name]: textOf(1) });
      inventory.git('tag', 'first');
      inventory.commit({ [name]: textOf(2) });
      const ignored = command === 'clone' ? { '.gitignore': 'private/\n' } : {};
      const project = testRepository({ ...plays, ...setting(`private/${name}`), ...ignored });
      project.git(...command.split(' '), '--quiet', inventory.root, 'private');
      project.commit({ 'README.md': '' });
      project.commit(task('enrol'));
      return { ...project, diff: (line: string) => runIn(project.root, line) };
    }

    it('hides no edited task of the project, as a submodule', async () => {
      const { diff, root } = openProject('submodule add');
      const inRoles = await runIn(
        `${root}/roles`,
        `HEAD~1 --tasks -i ../private/${name} --playbook ../site.yml`,
      );
      expect(inRoles.stdout).to.include('register {{ size }} → enrol {{ size }}');
      for (const flags of ['', named, '-r', '-r -i private']) {
        const { exitCode, stdout, stderr } = await diff(`HEAD~1 --tasks ${flags}`);
        expect(exitCode, flags + stderr).to.equal(1);
        expect(stdout, flags).to.include('register {{ size }} → enrol {{ size }}');
        expect(stdout).to.not.include(notice);
      }
    });

    it('hides no edited task of the project, as an ignored clone', async () => {
      const { diff, write } = openProject('clone');
      write(task('leave'));
      for (const flags of ['', named, '-r', '-r -i private'])
        expect((await diff(`--tasks ${flags}`)).stdout, flags)
          .to.include('enrol {{ size }} → leave {{ size }}')
          .and.not.include(notice);
      const { exitCode, stderr } = await diff('first --tasks');
      expect(exitCode).to.equal(2);
      expect(stderr).to.include('unknown revision first');
    });

    it('has its own revisions for values, as an ignored clone, and says so', async () => {
      const { diff } = openProject('clone');
      for (const flags of ['', '--json', named, '-r -i private', '-r -i private --json'])
        expect((await diff(`HEAD ${flags}`)).stdout, flags).to.include(notice);
      expect((await diff('first')).stdout).to.include('1 → 2');
    });

    it('is refused for Markdown, as a clone with playbooks of its own', async () => {
      const { diff } = openProject('clone', plays);
      expect((await diff(`HEAD~1 --tasks ${named}`)).stdout).to.include('1 → 2');
      const { exitCode, stdout, stderr } = await diff(`HEAD~1 --tasks ${named} --markdown`);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
      expect(stderr).to.include('private is another Git repository');
      const ofProject = await diff(`HEAD~1 --tasks ${named} --playbook site.yml`);
      expect(ofProject.stdout).to.include('register {{ size }} → enrol {{ size }}');
    });

    it('does not lend its revisions to a shallow clone of the project', async () => {
      const { diff, git, write } = openProject('submodule add');
      write({ '.git/shallow': `${git('rev-parse', 'HEAD').trim()}\n` });
      for (const flags of ['', named]) {
        const { exitCode, stderr } = await diff(`HEAD~1 --tasks ${flags}`);
        expect(exitCode).to.equal(2);
        expect(stderr).to.include('git fetch --unshallow');
      }
    });

    it('names the changes of both repositories, and hides the values of the submodule', async () => {
      const { diff, write } = openProject('submodule add');
      write({ 'group_vars/web.yml': 'port: 80\n', [`private/${name}`]: textOf(3) });
      expect((await diff('')).stdout)
        .to.include('+ variable port  80')
        .and.include('size changed (not shown)');
    });

    it('has its own revisions if -i names it or only it has them, and says so', async () => {
      const { diff } = openProject('submodule add');
      for (const line of [
        `HEAD~1 ${named}`,
        'HEAD~1 -r -i private',
        'first',
        `first --tasks ${named}`,
      ]) {
        const { stdout } = await diff(line);
        expect(stdout, line).to.include('1 → 2').and.include(notice);
      }
    });

    it('has its own revisions with --tasks if it has playbooks too', async () => {
      const { diff } = openProject('submodule add', plays);
      const { stdout } = await diff(`HEAD~1 --tasks ${named}`);
      expect(stdout).to.include('1 → 2').and.include(notice);
    });

    it('is refused with the Git command if a recorded commit is not fetched', async () => {
      const { diff, git } = openProject('submodule add');
      const id = '1'.repeat(40);
      git('update-index', '--cacheinfo', `160000,${id},private`);
      git('commit', '--quiet', '--message', 'Update the inventory');
      for (const line of ['', '-r', 'HEAD~1 HEAD --tasks', 'HEAD~1 HEAD -r', 'HEAD HEAD']) {
        const { exitCode, stdout, stderr } = await diff(line);
        expect(exitCode, line + stdout).to.equal(2);
        expect(stderr, line).to.include(`git fetch origin ${id}`);
      }
    });
  });

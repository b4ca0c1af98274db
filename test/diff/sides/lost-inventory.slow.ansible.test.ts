/** A change after which `ansible.cfg` does not lead to the inventory stops `--fail-on warning`. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { below, plays, reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn } = reviewWith(server);

const config = (text: string): Files => ({ 'ansible.cfg': text });
const hosts = '[web]\nweb1\n';

type Row = readonly [title: string, edit: Files, removed: readonly string[], warning?: string];
const listRows = (source: string): readonly Row[] => [
  ['a misspelled section', config(`[default]\ninventory = ${source}\n`), [], 'no longer names'],
  ['a misspelled key', config(`[defaults]\ninventroy = ${source}\n`), [], 'no longer names'],
  ['a deleted line', config('[defaults]\n'), [], 'no longer names'],
  ['a deleted file', {}, ['ansible.cfg'], 'is removed, and it named'],
  ['a wrong path', setting(`${source}s`), [], 'which does not exist, in place of'],
  ['a move of the inventory alone', { 'attic/list': hosts }, [source], 'no longer there'],
  ['another setting', config(`[defaults]\ninventory = ${source}\nforks = 9\n`), []],
  ['a move of the inventory and its setting', { ...setting('list'), list: hosts }, [source]],
  ['an accepted code', config('[inventory_script_lint]\nlint/lost-inventory = hint\n'), []],
];

const layouts = [
  { layout: 'an unusual path', folder: '.', source: 'farm/machine' },
  { layout: 'a path that a search finds', folder: '.', source: 'inventory/host' },
  { layout: 'one of two environments', folder: 'north', source: 'farm/machine' },
  {
    layout: 'one of two environments that a search finds',
    folder: 'north',
    source: 'inventory/host',
  },
];

for (const { layout, folder, source } of layouts)
  describe(`the gate, if ansible.cfg names ${layout}`, () => {
    const environment = { ...plays, ...setting(source), [source]: hosts };
    const other = folder === '.' ? {} : below('south', environment);
    for (const [title, edit, removed, warning] of listRows(source))
      it(`${warning ? 'stops' : 'passes'} ${title}`, async () => {
        const { root, git, commit } = testRepository({ ...below(folder, environment), ...other });
        for (const path of removed) git('rm', '--quiet', `${folder}/${path}`);
        commit(below(folder, edit));
        for (const flags of ['', '-r']) {
          const run = await runIn(root, `main~1 main --tasks --fail-on warning ${flags}`);
          const printed = run.stdout + run.stderr;
          expect(run.exitCode, printed).to.be.oneOf(warning ? [1, 2] : [0]);
          if (warning) expect(printed).to.include('lint/lost-inventory  ').and.include(warning);
        }
      });
  });

describe('the warning on a lost inventory', () => {
  const open = () => {
    const repository = testRepository({ ...plays, ...setting('farm/list'), 'farm/list': hosts });
    repository.commit(config('[defaults]\n'));
    return repository.root;
  };
  for (const flags of ['--fail-on failure', '--fail-on warning -i farm/list'])
    it(`does not stop ${flags}`, async () => {
      const { exitCode, stdout } = await runIn(open(), `main~1 main --tasks ${flags}`);
      expect(exitCode).to.equal(0);
      expect(stdout).to.include('The gate passes');
    });

  it('is in the JSON', async () => {
    const { stdout } = await runIn(open(), 'main~1 main --tasks --fail-on warning --json');
    expect(JSON.parse(stdout)).to.nested.include({
      gate: 'fails',
      'warnings[0].code': 'lint/lost-inventory',
    });
  });
});

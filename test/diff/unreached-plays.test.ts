/** `diff` does not follow the tasks of a play that no changed variable can reach. */
import { expect } from 'chai';
import { openAnalysis } from '../../src/analysis/questions/analysis.js';
import { resolvePath } from '../../src/inventory/pipeline.js';
import { comparePlays } from '../../src/diff/plays/compare-plays.js';
import { openPlaySides, type OpenSide } from '../../src/diff/plays/play-side.js';
import { sideOf } from '../support/diff-sides.js';
import { systemWith } from '../support/lint-findings.js';

/** The default `port` of the role `app` changes. The second play has `roles`, and includes with a condition each. */
async function countEvaluations(roles: string, taskCount: number): Promise<number> {
  const tasks = Array.from(
    { length: taskCount },
    (_, size) => `{include_tasks: more.yml, when: size != ${size}}`,
  );
  const open = async (port: number): Promise<OpenSide> => {
    const system = systemWith({
      'inventory.yaml': 'hosts: [{name: web1, vars: {size: 100}}]\n',
      'site.yml': `- {hosts: all, roles: [app]}\n- {hosts: all, roles: [${roles}], tasks: [${tasks.join()}]}\n`,
      'more.yml': '- ping:\n',
      'roles/app/defaults/main.yml': `port: ${port}\n`,
      'roles/app/tasks/main.yml': '- debug: {var: port}\n',
    });
    const path = `${system.cwd}/inventory.yaml`;
    const { value: inventory } = await openAnalysis(system).openTyped(path);
    const side = sideOf(resolvePath(system, path));
    return { side, inventory, tree: undefined, isInstalled: () => false, unreadSources: [] };
  };
  const sides = openPlaySides(systemWith({}), { old: await open(1), new: await open(2) }, []);
  comparePlays(sides, { owners: [], files: [] }, true);
  return sides.new.plays().interpreter().templates.countEvaluations();
}

describe('diff --all-playbooks', () => {
  it('evaluates no condition of a play that lacks the changed variable', async () => {
    expect(await countEvaluations('', 20)).to.equal(await countEvaluations('', 0));
  });

  it('evaluates those of a play that has it', async () => {
    expect(await countEvaluations('app', 20)).to.be.above(await countEvaluations('app', 0));
  });
});

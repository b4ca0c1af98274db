/** What the interpreter promises beside its answers: sharing changes none, and the work grows linearly. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { findReaders } from '../../../src/analysis/traces/find-readers.js';
import { createPlays, openProjectOf } from '../../../src/analysis/traces/open-plays.js';
import { getsTo, listSteps } from '../../../src/analysis/traces/steps.js';
import { listLayers, readValue } from '../../../src/analysis/traces/values.js';
import { keyOf } from '../../../src/analysis/playbooks/value.js';
import type { System } from '../../../src/base/platform/system.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { runCommandLine } from '../../support/command-line.js';
import { variableNames } from '../../support/law/draft.js';
import {
  buildProject,
  hostNames,
  renderProject,
  typedInventory,
} from '../../support/law/project.js';
import { systemWith } from '../../support/lint-findings.js';

const firstSeed = Number(process.env.SEED ?? 1);

async function openOn(system: System, path: string, isShared = true) {
  const { value: inventory } = await openAnalysis(system).openTyped(`${system.cwd}/${path}`);
  return createPlays(
    openProjectOf(inventory),
    inventory,
    inventory.select(everything).value,
    isShared,
  );
}

describe('without sharing between hosts,', () => {
  const describeAll = async (system: System, isShared: boolean) => {
    const plays = await openOn(system, typedInventory, isShared);
    return hostNames.flatMap((host) =>
      plays
        .listStarts(host)
        .flatMap((start) => [start, ...listSteps(start.run.steps, () => true)])
        .filter((step) => getsTo(step, host) !== 'no')
        .flatMap((step) =>
          variableNames.map((name) => {
            const { below, above } = listLayers(step, host, [name]).possible;
            const places = [...below, ...above].map(({ vars, condition }) => [
              vars.source.name,
              vars.start,
              condition,
            ]);
            return JSON.stringify([
              host,
              step.time,
              name,
              getsTo(step, host),
              keyOf(readValue(step, host, name)),
              places,
            ]);
          }),
        ),
    );
  };
  for (let seed = firstSeed; seed < firstSeed + 12; seed++)
    it(`each step has the same values in project ${seed}`, async () => {
      const system = systemWith(
        renderProject({ ...buildProject(seed), inventory: typedInventory }),
      );
      const [alone, shared] = [await describeAll(system, false), await describeAll(system, true)];
      expect(shared).to.have.length(alone.length).and.not.be.empty;
      for (const [index, line] of alone.entries()) expect(shared[index]).to.equal(line);
    });
});

describe('ten times the', () => {
  const range = (count: number) => Array.from({ length: count }, (_, index) => index);
  const build = ({ hosts = 3, roles = 3, tasks = 3 }): Record<string, string> => ({
    'inventory.yaml': `vars: {flavour: plain, count: 0}\nhosts: [${range(hosts)
      .map((index) => `{name: h${index}, vars: {size: s${index % 3}}}`)
      .join()}]`,
    'site.yml': `- {hosts: all, roles: [${range(roles)
      .map((index) => `r${index}`)
      .join()}]}`,
    ...Object.fromEntries(
      range(roles).flatMap((role) => [
        [
          `roles/r${role}/tasks/main.yml`,
          '- include_tasks: "{{ flavour }}.yml"\n- group_by: {key: "{{ size }}"}',
        ],
        [
          `roles/r${role}/tasks/plain.yml`,
          range(tasks)
            .map(
              () =>
                '- {set_fact: {count: "{{ count | int + 1 }}", me: "{{ inventory_hostname }}"}, when: size != "s1"}\n- debug: {var: count}',
            )
            .join('\n'),
        ],
      ]),
    ),
  });
  const countWork = async (sizes: Parameters<typeof build>[0]) => {
    const plays = await openOn(systemWith(build(sizes)), 'inventory.yaml');
    let steps = 0;
    for (const host of plays.inventory.listHosts())
      for (const { run } of plays.listStarts(host)) {
        for (const { step } of findReaders(run, host, 'count')) readValue(step, host, 'count');
        steps = run.steps.length;
      }
    return [steps, plays.interpreter().templates.countReads()];
  };
  for (const part of ['hosts', 'roles', 'tasks'])
    it(`${part} cost at most eleven times the steps and reads of variables`, async () => {
      const [few, many] = [await countWork({}), await countWork({ [part]: 30 })];
      for (const [index, count] of few.entries()) {
        expect(count).to.be.above(10);
        expect(many[index]).to.be.at.most(count * 11);
      }
    });
});

describe('the page on the interpreter', () => {
  it('has an example that gives what it says', async () => {
    const page = readFileSync(
      new URL('../../../src/analysis/plays/README.md', import.meta.url),
      'utf8',
    );
    const files = Array.from(
      page.matchAll(/```yaml\n# (\S+)\n([^]*?)```/g),
      ([, path = '', text = '']) => [path, text] as const,
    );
    const [, command = '', output = ''] =
      /```console\n\$ inventory-script (.*)\n([^]*?)```/.exec(page) ?? [];
    const { stdout } = await runCommandLine(
      systemWith(Object.fromEntries(files)),
      command.split(' '),
    );
    expect(stdout).to.equal(output).and.include('web1');
  });
});

/** Edits that change nothing for Ansible change no answer, and only move findings. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { isMap, variableNames, type Data, type Draft } from '../../support/law/draft.js';
import {
  buildProject,
  hostNames,
  renderProject,
  typedInventory,
} from '../../support/law/project.js';
import { systemWith } from '../../support/lint-findings.js';

const firstSeed = Number(process.env.SEED ?? 1);
const count = Number(process.env.WORDING_PROJECTS ?? 3);

const words = [
  ...variableNames,
  'size',
  'set_fact: x',
  'include_vars',
  'group_by',
  'register: v0',
  'notify',
];

function listTasks(data: unknown, isTask = false): Data[] {
  if (Array.isArray(data)) return data.flatMap((item) => listTasks(item, isTask));
  if (!isMap(data)) return [];
  const inner = ['pre_tasks', 'tasks', 'post_tasks', 'block', 'rescue', 'always'];
  return [...(isTask ? [data] : []), ...inner.flatMap((key) => listTasks(data[key], true))];
}

/** The `vars` of an import, and of a task that includes a role, reach further than the task. */
function moveArgument({ unique }: Draft, task: Data): void {
  const move = (owner: Data, key: string): void => {
    const name = unique('fresh');
    task.vars = { ...(task.vars as Data | undefined), [name]: owner[key] };
    owner[key] = `{{ ${name} }}`;
  };
  if (typeof task.include_vars === 'string') move(task, 'include_vars');
  else if (typeof task.include_tasks === 'string') move(task, 'include_tasks');
  else if (isMap(task.group_by)) move(task.group_by, 'key');
  else if (isMap(task.set_fact)) move(task.set_fact, Object.keys(task.set_fact)[0] ?? '');
}

function reword(seed: number): Record<string, string> {
  const project = { ...buildProject(seed), inventory: typedInventory };
  const { draft } = project;
  for (const [path, data] of draft.documents)
    for (const task of listTasks(data, path.includes('tasks/'))) {
      if (draft.chance(50)) task.name = `Look at ${draft.pick(words)}`;
      if (draft.chance(40)) moveArgument(draft, task);
    }
  const files = Object.entries(renderProject(project)).map(([path, text]): [string, string] => [
    path,
    path.endsWith('.yml') && draft.chance(50) ? `# ${draft.pick(words)}\n${text}` : text,
  ]);
  const unrelated =
    '- {hosts: all, tasks: [{set_fact: {unrelated: 1}}, {debug: {var: unrelated}}]}\n';
  return { ...Object.fromEntries(files), 'unrelated.yml': unrelated };
}

interface Explained {
  readonly unread?: readonly unknown[];
  readonly plays?: readonly {
    leaves: readonly { value?: unknown }[];
    possible_values: readonly unknown[];
  }[];
}

async function listAnswers(files: Record<string, string>): Promise<readonly string[]> {
  const run = (...args: string[]) => runCommandLine(systemWith(files), [...args, '--json']);
  const answers: string[] = [];
  for (const host of hostNames)
    for (const name of variableNames) {
      const { stdout, stderr } = await run('get', host, name, '--playbook', 'site.yml');
      const { plays = [], unread = [] } = JSON.parse(
        (await run('explain', host, name)).stdout || '{}',
      ) as Explained;
      const values = new Set(
        plays.map(({ leaves }) => JSON.stringify(leaves.map(({ value }) => value))),
      );
      const doubts = [
        stderr.includes('warning'),
        unread.length > 0,
        plays.some((own) => own.possible_values.length > 0),
      ];
      answers.push(`${host} ${name} ${stdout} ${doubts.join()} ${[...values].sort().join()}`);
    }
  const codes = (await run('lint')).stdout.match(/"code": ?"[^"]+"/g) ?? [];
  // The added playbook lies in the top folder, so it does load the `group_vars` there.
  return [...answers, ...codes.filter((code) => !code.includes('lint/unloaded-vars')).sort()];
}

describe('names of tasks, comments, helper variables and another playbook', () => {
  for (let seed = firstSeed; seed < firstSeed + count; seed++)
    it(`change no answer in project ${seed}`, async () => {
      const plain = renderProject({ ...buildProject(seed), inventory: typedInventory });
      expect(await listAnswers(reword(seed))).to.deep.equal(await listAnswers(plain));
    });
});

/** The edits of a project with calls, and the ways to put a part of it out of sight. */
import type { Data } from '../law/draft.js';
import { buildCall } from './calls.js';
import { edits, type Edit } from './edits.js';
import { buildCondition, encrypt, roleNames, type Project } from './project.js';

const pickList = ({ draft }: Project): Data[] => draft.pick(draft.taskLists).tasks;
const playOf = ({ draft }: Project): Data => draft.pick(draft.plays).play;

function editCall({ draft }: Project, edit: (task: Data) => Data): Data {
  const calls = draft.taskLists.flatMap(({ path, tasks }) =>
    tasks.filter(({ name }) => String(name).startsWith('call') && !path.includes('/tool/')),
  );
  const task = draft.pick(calls);
  return Object.assign(task, edit(task));
}

export const callEdits: Readonly<Record<string, Edit>> = {
  // An include cannot leave the role that has its file.
  ...Object.fromEntries(Object.entries(edits).filter(([name]) => name !== 'a move between roles')),
  'an argument': (project) =>
    editCall(
      project,
      (task) => JSON.parse(JSON.stringify(task).replaceAll(/(?<=[a-z]{3})\d+/g, '$&0')) as Data,
    ),
  'a keyword of a task': (project) => editCall(project, () => ({ become_user: '{{ label }}' })),
  'a notification': (project) =>
    editCall(project, ({ notify }) => ({ notify: notify === 'first' ? 'topic' : 'first' })),
  'the tag never': (project) =>
    editCall(project, ({ tags }) => ({ tags: String(tags).includes('never') ? 'c' : 'never' })),
  'the condition of any step': (project) =>
    (project.draft.pick(pickList(project)).when = buildCondition(project.draft)),
  'a new call': (project) => pickList(project).unshift(buildCall(project.draft)),
  'a removed step': (project) => project.draft.taskLists[project.draft.below(2)]?.tasks.pop(),
  'the order of tasks': (project) =>
    project.draft.taskLists[project.draft.below(2)]?.tasks.reverse(),
  'a new fact': (project) =>
    pickList(project).unshift({
      set_fact: { [project.draft.pick(['mood', 'label'])]: 'new-{{ port }}' },
      when: buildCondition(project.draft),
    }),
  'a handler': (project) =>
    (project.draft.pick(playOf(project).handlers as Data[]).command = 'other {{ port }}'),
  'a keyword of a play': (project) => (playOf(project).environment = { PORT: '{{ port }}' }),
  'a parameter of a role': (project) =>
    (project.draft.pick(playOf(project).roles as Data[]).size = 7),
  'the hosts of a play': ({ draft }) =>
    (draft.pick(draft.documents.get('more.yml') as Data[]).hosts = 'h1:h3'),
};

type Files = Record<string, string>;

/** Takes the paths that the edit has changed, and gives what happens to each file of both sides. */
type Veil = (edited: readonly string[]) => (path: string, text: string) => string | undefined;

const isTemplate = (path: string): boolean => /file\d+\.j2$/.test(path);
const isOfVariables = (path: string): boolean =>
  /(?:vars|defaults)\//.test(path) && !path.includes('sealed');

const veils: Readonly<Record<string, Veil>> = {
  'a role is not installed': (edited) => {
    const role = roleNames.find(
      (name) =>
        !edited.some(
          (path) => path.startsWith(`roles/${name}/`) || /^roles\/(?:tool|shared)/.test(path),
        ),
    );
    return (path, text) => (path.startsWith(`roles/${role}/`) ? undefined : text);
  },
  'the templates are encrypted': () => (path, text) => (isTemplate(path) ? encrypt(text) : text),
  'the templates are broken': () => (path, text) =>
    isTemplate(path) ? `{% trans %}${text}` : text,
  'the edited variables are encrypted': (edited) => (path, text) =>
    edited.includes(path) && isOfVariables(path) ? encrypt(text) : text,
  'the edited variables are broken': (edited) => (path, text) =>
    edited.includes(path) && isOfVariables(path) ? `${text}]: [\n` : text,
  'a fact chooses the sources': () => (_path, text) =>
    text.replaceAll(/src: (file\d+)\.j2/g, 'src: "{{ ansible_local.$1 | trim }}"'),
  'a lookup reads the variables': () => (path, text) =>
    isTemplate(path)
      ? text.replaceAll(
          /\{\{ (p|l|s)(ort|abel|ize) \}\}/g,
          '{{ lookup("acme.own.joined", "$1", "$2") }}',
        )
      : text,
  'the templates exceed a limit': () => (path, text) =>
    isTemplate(path) ? `{% set _ = 'x' * 999999999 %}${text}` : text,
};

/** Puts one part of both sides out of sight. It is the first after `index` that changes them. */
export function veil(
  sides: readonly Files[],
  index: number,
): { name: string; sides: readonly Files[] } {
  const edited = Object.keys({ ...sides[0], ...sides[1] }).filter(
    (path) => sides[0]?.[path] !== sides[1]?.[path],
  );
  const all = Object.entries(veils).map(([name, open]) => {
    const change = open(edited);
    const apply = (files: Files): Files =>
      Object.fromEntries(
        Object.entries(files).flatMap(([path, text]) =>
          [change(path, text) ?? []].flat().map((own) => [path, own]),
        ),
      );
    return { name, sides: sides.map(apply) };
  });
  return (
    [...all.slice(index % all.length), ...all].find(
      (one) => JSON.stringify(one.sides) !== JSON.stringify(sides),
    ) ?? { name: 'nothing', sides }
  );
}

/** The edits of a project that writes files. Each returns false if the project has no place for it. */
import { isMap, type Data } from '../law/draft.js';
import { buildCondition, buildTask, modes, roleNames, values, type Project } from './project.js';
import { buildPiece, buildSecret, secretPattern } from './templates.js';

export type Edit = (project: Project) => unknown;

function pickText({ draft, texts }: Project, pattern: RegExp): string[] | undefined {
  const all = [...texts].filter(([path]) => pattern.test(path));
  return all.length === 0 ? undefined : draft.pick(all)[1];
}

function pickTask({ draft }: Project): { tasks: Data[]; task: Data; args: Data } {
  const writes = (one: Data): boolean => 'template' in one || 'copy' in one;
  const { tasks } = draft.pick(draft.taskLists.filter((list) => list.tasks.some(writes)));
  const task = draft.pick(tasks.filter(writes));
  return { tasks, task, args: (task.template ?? task.copy) as Data };
}

function varsOfAll({ draft }: Project): Data {
  return draft.documents.get('group_vars/all/main.yml') as Data;
}

/** Replaces the first match in one of the files. */
function replaceIn(project: Project, files: RegExp, pattern: RegExp, text: string): boolean {
  const pieces = pickText(project, files) ?? [];
  const index = pieces.findIndex((piece) => pattern.test(piece));
  if (index >= 0) pieces[index] = pieces[index]?.replace(pattern, text) ?? '';
  return index >= 0;
}

function editPieces(project: Project, removed: number, added: number): boolean {
  const { draft } = project;
  const pieces = pickText(project, /file\d+\.j2/) ?? [];
  const index = draft.below(pieces.length || 1);
  if (pieces[index]?.startsWith('\nseed') !== false) return false;
  pieces.splice(index, removed, ...Array.from({ length: added }, () => buildPiece(draft)));
  return true;
}

function editVariable({ draft }: Project): boolean {
  const { vars } = draft.pick(draft.sites);
  const name = draft.pick(Object.keys(draft.chance(75) ? { port: 0, ...vars } : values));
  const value = name === 'run_package' ? draft.unique('package') : values[name]?.(draft);
  if (value !== undefined) vars[name] = value;
  return value !== undefined;
}

function moveTask({ draft, texts }: Project): void {
  const [from = '', to = ''] = draft.chance(50) ? roleNames : roleNames.toReversed();
  const tasksOf = (role: string): Data[] =>
    draft.documents.get(`roles/${role}/tasks/main.yml`) as Data[];
  const [task = {}] = tasksOf(from).splice(draft.below(tasksOf(from).length), 1);
  tasksOf(to).splice(draft.below(tasksOf(to).length + 1), 0, task);
  for (const [path, pieces] of new Map(texts))
    if (new RegExp(`/${String(task.name)}\\b`).test(path)) {
      texts.delete(path);
      texts.set(path.replace(from, to), pieces);
    }
}

export const edits: Readonly<Record<string, Edit>> = {
  'a variable': editVariable,
  'a variable of all hosts': (project) => {
    const name = project.draft.pick(['port', 'label', 'limits', 'peers']);
    varsOfAll(project)[name] = values[name]?.(project.draft);
  },
  'a variable of one host': ({ draft }) => {
    const vars = draft.documents.get(draft.pick(['host_vars/h1.yml', 'host_vars/h3.yml']));
    Object.assign(vars as Data, { port: values.port?.(draft), label: values.label?.(draft) });
  },
  'an item of a list': (project) => {
    const [user] = varsOfAll(project).users as Data[];
    if (isMap(user)) user.uid = project.draft.below(999);
  },
  'a group': ({ draft, groups }) => {
    if (draft.chance(50)) groups.db.unshift('h1');
    else if (groups.web.length > 1) groups.web.shift();
    else groups.web.push('h3');
  },
  'a new piece of a template': (project) => editPieces(project, 0, 1),
  'a replaced piece of a template': (project) => editPieces(project, 1, 1),
  'a removed piece of a template': (project) => editPieces(project, 1, 0),
  'a word of a template': (project) =>
    replaceIn(project, /\.j2$/, /(?<!\.)\b(?:port|size|1)\b/, '77'),
  'a password in a template': (project) =>
    replaceIn(project, /\.j2$/, /(?<=password = ).*/, buildSecret(project.draft)),
  'a password in a variable': (project) =>
    (varsOfAll(project).db_password = buildSecret(project.draft)),
  'a password in a fallback': (project) =>
    (varsOfAll(project).db_password = `{{ vault_db | default('${buildSecret(project.draft)}') }}`),
  'a copied file': (project) =>
    replaceIn(project, /\.txt$/, secretPattern, buildSecret(project.draft)),
  'an encrypted file': (project) =>
    replaceIn(project, /sealed\.yml/, secretPattern, buildSecret(project.draft)),
  'an encrypted value': (project) =>
    (varsOfAll(project).sealed = `vault:${buildSecret(project.draft)}`),
  'a newly encrypted value': (project) => {
    const vars = varsOfAll(project);
    const [owner = {}, key] = project.draft.chance(50)
      ? [vars, 'signing']
      : [(vars.users as Data[])[0], 'pin'];
    owner[key] = `vault:${String(owner[key]).replace('vault:', '')}`;
  },
  'a value that moves to an encrypted file': (project) => {
    const vars = varsOfAll(project);
    pickText(project, /sealed\.yml/)?.push(`vault_signing: ${String(vars.signing)}\n`);
    vars.signing = '{{ vault_signing }}';
  },
  'a secret that moves from a template to an encrypted value': (project) =>
    replaceIn(project, /\.j2$/, /(?<=^seed ).*/m, '{{ sealed }}'),
  'a mode': (project) => (pickTask(project).args.mode = project.draft.pick(modes)),
  'a condition': (project) => (pickTask(project).task.when = buildCondition(project.draft)),
  'a new task': (project) => project.draft.taskLists[0]?.tasks.push(buildTask(project, 'app')),
  'a removed task': (project) => {
    const { tasks, task } = pickTask(project);
    tasks.splice(tasks.indexOf(task), 1);
  },
  'a destination': (project) => {
    const { args } = pickTask(project);
    args.dest = `${String(args.dest)}.new`;
  },
  'a move between roles': moveTask,
  'the order of roles': ({ draft }) => (draft.pick(draft.plays).play.roles as unknown[]).reverse(),
};

/** Makes one edit, and returns its name. Consecutive seeds get different ones. */
export function editProject(project: Project, kinds = edits): string {
  const all = Object.entries(kinds);
  // 7 has no divisor in common with their number, and the offset varies the edits of decided projects.
  const first = project.seed * 7 + Math.floor(project.seed / all.length);
  for (let index = first; ; index++) {
    const [name = '', edit] = all[index % all.length] ?? [];
    if (edit?.(project) !== false) return name;
  }
}

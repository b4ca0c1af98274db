/** One random edit to a project. */
import { buildValue, isMap, labelOf, variableNames, type Data, type Site } from './draft.js';
import { hostPatterns, type Project } from './project.js';

export interface Edit {
  /** What was done, without anything that is particular to the project. */
  readonly kind: string;
  readonly path: string;
  readonly isOfVariable: boolean;
}

/** Returns nothing if the project has no place for this kind of edit. */
type Editor = (project: Project, sites: readonly Site[]) => Edit | undefined;

/** Changes the project. It prefers the variables whose labels tasks have seen. */
export function editProject(project: Project, seenLabels: ReadonlySet<string | undefined>): Edit {
  const { sites, chance, pick, isDecided } = project.draft;
  const seen = sites.filter(({ vars }) =>
    variableNames.some((name) => name in vars && seenLabels.has(labelOf(vars[name]))),
  );
  const editors = [
    ...[changeValue, changeValue, changeValue, deleteVariable, addVariable, reorderMap, reorderMap],
    ...[switchSelector, switchName, changeHosts, changeInventory, changeTasks, deleteFile],
    ...(chance(30) ? [switchMerging] : []),
    ...(isDecided ? [changeValue, deleteVariable, addVariable, switchSelector] : []),
  ];
  for (;;) {
    const edit = pick(editors)(project, seen.length > 0 && chance(80) ? seen : sites);
    if (edit) return edit;
  }
}

function editVariable(
  { draft }: Project,
  sites: readonly Site[],
  verb: string,
  [fits, change]: [(vars: Data, name: string) => boolean, (site: Site, name: string) => void],
): Edit | undefined {
  const choices = sites.flatMap((site) =>
    [...variableNames, 'size', 'flavour']
      .filter((name) => fits(site.vars, name))
      .map((name) => ({ site, name })),
  );
  if (choices.length === 0) return undefined;
  const { site, name } = draft.pick(choices);
  change(site, name);
  return { kind: `${verb} in ${site.idiom}`, path: site.path, isOfVariable: true };
}

function isPrinted(vars: Data, name: string): boolean {
  return name in vars && variableNames.includes(name);
}

function setValue({ draft }: Project): (site: Site, name: string) => void {
  return ({ vars, idiom }, name) => {
    vars[name] = buildValue(draft, idiom, name);
  };
}

const changeValue: Editor = (project, sites) =>
  editVariable(project, sites, 'a changed value', [isPrinted, setValue(project)]);

const addVariable: Editor = (project, sites) =>
  editVariable(project, sites, 'an added variable', [
    (vars, name) => variableNames.includes(name) && !(name in vars),
    setValue(project),
  ]);

const deleteVariable: Editor = (project, sites) =>
  editVariable(project, sites, 'a deleted variable', [
    isPrinted,
    ({ vars }, name) => void Reflect.deleteProperty(vars, name),
  ]);

const reorderMap: Editor = (project, sites) =>
  // Without a template that loops over the map, no task could see a difference.
  sites.some(({ vars }) => typeof vars.t0 === 'string' && vars.t0.includes('{% for'))
    ? editVariable(project, sites, 'a reordered map', [
        (vars, name) => isMap(vars[name]),
        ({ vars }, name) => {
          vars[name] = Object.fromEntries(Object.entries(vars[name] as Data).reverse());
        },
      ])
    : undefined;

const switchSelector: Editor = (project) =>
  editVariable(project, project.draft.sites, 'a switched selector', [
    (vars, name) => name in vars && !variableNames.includes(name),
    ({ vars }, name) => {
      vars[name] = otherSize(vars[name]);
    },
  ]);

function otherSize(size: unknown): string {
  return size === 'large' ? 'small' : 'large';
}

/** Writes a fixed name in place of a templated one. */
const switchName: Editor = ({ draft }) => {
  const selector = /_\{\{.*?\}\}/;
  const list = (path: string, owner: unknown): { path: string; owner: Data; key: string }[] =>
    typeof owner === 'object' && owner !== null
      ? Object.entries(owner).flatMap(([key, value]: [string, unknown]) =>
          typeof value === 'string' && selector.test(value)
            ? [{ path, owner: owner as Data, key }]
            : list(path, value),
        )
      : [];
  const names = [...draft.documents].flatMap(([path, data]) => list(path, data));
  if (names.length === 0) return undefined;
  const { path, owner, key } = draft.pick(names);
  owner[key] = String(owner[key]).replace(selector, draft.pick(['_small', '_large']));
  return { kind: 'a switched name', path, isOfVariable: false };
};

const changeHosts: Editor = ({ draft, playbooks }) => {
  const targets = playbooks.flatMap((path) =>
    (draft.documents.get(path) as Data[]).flatMap(({ vars }) =>
      isMap(vars) && 'target' in vars ? [{ path, owner: vars, key: 'target' }] : [],
    ),
  );
  const plays = draft.plays.map(({ path, play }) => ({ path, owner: play, key: 'hosts' }));
  const { path, owner, key } = draft.pick([...targets, ...plays]);
  owner[key] = draft.pick(hostPatterns.filter((pattern) => pattern !== owner[key]));
  return { kind: `a changed \`${key}\``, path, isOfVariable: false };
};

const changeInventory: Editor = ({ draft, hosts, inventory: path }) => {
  const host = draft.pick(hosts);
  if (draft.chance(50)) {
    host.vars.size = otherSize(host.vars.size);
    return { kind: 'a switched selector in the inventory', path, isOfVariable: true };
  }
  const tag = draft.pick(['web', 'db', 'late']);
  host.tags = host.tags.includes(tag)
    ? host.tags.filter((own) => own !== tag)
    : [...host.tags, tag];
  return { kind: 'a changed group in the inventory', path, isOfVariable: false };
};

const changeTasks: Editor = ({ draft }) => {
  const lists = draft.taskLists.filter(({ tasks }) => tasks.length > 1);
  if (lists.length === 0) return undefined;
  const { path, tasks } = draft.pick(lists);
  const removed = tasks.splice(draft.below(tasks.length - 1), 1);
  const isMoved = draft.chance(50);
  if (isMoved) tasks.push(...removed);
  return { kind: isMoved ? 'a moved task' : 'a deleted task', path, isOfVariable: false };
};

const deleteFile: Editor = ({ draft, playbooks }, sites) => {
  const path = draft.chance(70) ? draft.pick(sites).path : draft.pick([...draft.documents.keys()]);
  if (playbooks.includes(path)) return undefined;
  draft.documents.delete(path);
  return { kind: 'a deleted file', path, isOfVariable: false };
};

const switchMerging: Editor = ({ settings }) => {
  settings.mergesMaps = !settings.mergesMaps;
  return { kind: 'a switched `hash_behaviour`', path: 'ansible.cfg', isOfVariable: false };
};

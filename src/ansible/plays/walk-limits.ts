/**
 * Which steps a walk enters. Ansible runs a role once, and the work of a walk must stay linear.
 * If a file includes itself, whatever the play sets is only possible.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { textAt } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play, Project, RoleUse } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { maxDepth } from '../playbooks/read-playbooks.js';
import { listPart } from '../playbooks/roles.js';
import { listLeading, type Step } from './run.js';

const maxVisits = 50_000;
/** A file that is included more often counts as run in any order. */
const maxEntries = 100;
/** Roles that depend on each other in many ways are entered this often. */
const maxRepeats = 8;

interface Limits {
  /** Undefined if the step is not to be entered. `repeat` is a role that Ansible may skip, as it has run before, and `skipped` one that it does skip. */
  enter(step: Step): 'first' | 'repeat' | 'skipped' | undefined;
  listGaps(play: Play): readonly Gap[];
}

/** It adds the steps that it cannot follow to `skipped`. */
export function openLimits(project: Project, skipped: Step[]): Limits {
  const [counts, firsts] = [new Map<unknown, number>(), new Map<string, Step>()];
  const count = (key: unknown): number => counts.set(key, (counts.get(key) ?? 0) + 1).get(key) ?? 0;
  let [visits, isExhausted] = [0, false];
  const isTooOften = ({ path }: Step): boolean =>
    path !== undefined && count(`file ${path}`) > maxEntries;
  // Each file of a role may be a candidate for a name in each of the others.
  const isGuessedAgain = (step: Step): boolean =>
    step.isGuess === true &&
    listLeading(step).filter((own) => own.isGuess).length > 1 &&
    count(step.path ?? step.use?.role.path) > 1;
  return {
    listGaps: ({ node }) =>
      isExhausted
        ? [project.files.note('limit', 'steps', node, 'a play has too many tasks to follow')]
        : [],
    enter(step) {
      const { use, kind, position } = step;
      isExhausted ||= ++visits > maxVisits;
      if (
        isExhausted ||
        position.length > 2 * maxDepth ||
        isTooOften(step) ||
        isGuessedAgain(step) ||
        isRecursive(project)(step)
      ) {
        skipped.push(step);
        return undefined;
      }
      if (kind !== 'role' || use === undefined || use.args !== undefined) return 'first';
      if (count(use) > maxRepeats) {
        if (allowsDuplicates(project, use)) skipped.push(step);
        return undefined;
      }
      const key = describeEntry(use);
      if (count(key) === 1) firsts.set(key, step);
      const first = firsts.get(key) ?? step;
      if (first === step) return 'first';
      return runsOnce(project, first, step) ? 'skipped' : 'repeat';
    },
  };
}

/** A file that leads to itself is entered once. */
const isRecursive = oncePerObject(({ files: { system } }: Project) =>
  oncePerObject((step: Step): boolean => {
    const { kind, path, use } = step;
    const others = kind === 'task' ? [] : listLeading(step).slice(0, -1);
    if (kind === 'file')
      return others.some(
        (other) =>
          other.path !== undefined && system.realPath(other.path) === system.realPath(path ?? ''),
      );
    const start = others.findLastIndex((other) => other.kind !== 'role');
    return others.slice(start + 1).some((other) => other.use?.role.path === use?.role.path);
  }),
);

function allowsDuplicates({ files }: Project, { role }: RoleUse): boolean {
  const allows = (text: string): boolean => /allow_duplicates["']? *: *(?! |false|no)/i.test(text);
  return listPart(files, role, 'meta').some((path) => files.readIf(path, allows));
}

/**
 * Whether a role certainly runs at its first entry, and so not at the next. Includes have rules of
 * their own, and a role that it imports runs again.
 */
function runsOnce(project: Project, first: Step, next: Step): boolean {
  const { files } = project;
  const isPlain = ({ kind, node }: Step): boolean =>
    kind === 'play' ||
    (kind === 'role' && (nodeAt(node, 'when') ?? nodeAt(node, 'tags')) === undefined);
  const paths = first.use === undefined ? [] : listPart(files, first.use.role, 'tasks', 'meta');
  return (
    [first, next].flatMap(listLeading).every(isPlain) &&
    paths.every((path) =>
      files.readIf(path, (text) => !/allow_duplicates|when|tags|include|import_role/.test(text)),
    )
  );
}

/** Ansible runs a role once in a play, unless its entries differ. */
const describeEntry = oncePerObject(({ role, node }: RoleUse): string => {
  const entries = node.kind === 'map' ? node.entries : [];
  const given = entries
    .filter(({ key }) => key !== 'role' && key !== 'name')
    .map(({ key, value }) => `${key} ${textAt(value).replaceAll(/[\s"']/g, '')}`);
  return ['entry', role.path, ...given.sort()].join('\n');
});

/**
 * Finds the arguments of builtin modules that cannot work as they are written:
 *
 *     validate: visudo -c        # without `%s`
 *     command: ls | wc -l        # no shell reads the `|`, and none reads one in `validate`
 *     shell: ls | | wc           # no shell can parse it
 *     dest: ~                    # null, not the home folder
 *
 * No message quotes a value, since a command may hold a secret.
 */
import { findShellError, shellHole } from '../../analysis/catalog/faults/broken-shell.js';
import { flagOf, textOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isTemplated, replaceTemplates } from '../../analysis/jinja/name-pattern.js';
import type { Task } from '../../analysis/playbooks/tasks.js';
import { readCall } from '../../analysis/playbooks/written-call.js';
import { mayBeAdded } from '../../analysis/vocabulary/added-names.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { identify } from '../../base/diagnostics/folding.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { textAt, type Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode } from '../inputs.js';
import { listCheckedTasks } from './checked-tasks.js';
import { failsPlay, hasStep, listDefaultWords } from './reached-tasks.js';
import { findShellOperator } from './shell-operators.js';
import { listArguments } from './written-arguments.js';
import { lastOfEach } from '../../base/data/distinct.js';

type Arguments = ReadonlyMap<string, Entry>;

const modulesWithValidate: ReadonlySet<string> = new Set(
  'assemble blockinfile copy lineinfile replace template'.split(' '),
);

/**
 * Maps a module to the paths that it needs. In the table, spaces separate the paths, and `|` the arguments that can
 * stand for one of them.
 */
const neededPaths: ReadonlyMap<string, readonly (readonly string[])[]> = new Map(
  Object.entries({
    assemble: 'src dest',
    blockinfile: 'path|dest|destfile|name',
    copy: 'src|content dest',
    fetch: 'src dest',
    file: 'path|dest|name',
    find: 'paths|path|name',
    get_url: 'dest',
    git: 'dest|clone',
    lineinfile: 'path|dest|destfile|name',
    replace: 'path|dest|destfile|name',
    slurp: 'src|path',
    stat: 'path|dest|name',
    template: 'src dest',
    unarchive: 'src dest',
  }).map(([module, paths]) => [module, paths.split(' ').map((names) => names.split('|'))]),
);

/** The arguments that are no paths but make one needless, as `content` does for `src`. */
const replacingPath: ReadonlySet<string> = new Set(['content', 'clone']);

export function findUnusableArguments({ project }: LintedCode): readonly RuleFinding[] {
  const findings = listCheckedTasks(project).flatMap(({ tasks }) =>
    tasks.flatMap((task) => checkTask(project, task)),
  );
  // Tasks may share their arguments through an alias.
  return lastOfEach(findings, (finding) => identify(finding.diagnostic));
}

function checkTask(project: Project, task: Task): readonly RuleFinding[] {
  const { module, writtenModule } = readCall(task.node);
  if (module !== 'command' && module !== 'shell' && !neededPaths.has(module)) return [];
  const args = listArguments(task);
  const command = args.get('_raw_params') ?? args.get('cmd');
  const findings = [
    ...(command && module === 'command' ? checkCommand(command, args) : []),
    ...(command && module === 'shell' ? checkShell(project, task, command, args) : []),
    ...checkPaths(module, args),
    ...(modulesWithValidate.has(module) ? checkValidate(args) : []),
  ];
  if (findings.length === 0) return [];
  // The project may have a module of its own with this name.
  if (!writtenModule.startsWith('ansible.builtin.') && mayBeAdded(project, 'module', module))
    return [];
  return findings.map((finding) => ({
    ...finding,
    isCertainFailure: finding.isCertainFailure === true && failsPlay(project, task.node),
  }));
}

function checkCommand(command: Entry, args: Arguments): readonly RuleFinding[] {
  if (flagOf(args.get('_uses_shell')?.value) === true) return [];
  const help = 'use the module `shell`; if the program is meant to get this word, put it in quotes';
  return checkOperator('command', command, help);
}

const shellErrors = new WeakMap<Task, string | undefined>();

function checkShell(
  project: Project,
  task: Task,
  { value }: Entry,
  args: Arguments,
): readonly RuleFinding[] {
  // With a `{% … %}` or a comment of Jinja, the command that the shell gets is not known.
  if (value.kind !== 'string' || /\{[%#]/.test(value.value)) return [];
  const message = memo(shellErrors, task, () =>
    findShellError(
      replaceTemplates(value.value, () => shellHole),
      textOf(args.get('executable')?.value),
    ),
  );
  const help = 'look for an open quote or bracket, and for a line that starts with `|` or `&&`';
  return message === undefined || mayGetExecutable(project, task)
    ? []
    : [report(value, message, help)];
}

/** Whether templated `args`, or `module_defaults`, may choose the program that reads the command. */
function mayGetExecutable(project: Project, { node }: Task): boolean {
  return (
    nodeAt(node, 'args')?.kind === 'string' ||
    hasStep(project, node, (step) => listDefaultWords(step).includes('executable'))
  );
}

function checkValidate(args: Arguments): readonly RuleFinding[] {
  const entry = args.get('validate');
  // Ansible makes a command even of `validate: no`.
  const text = entry?.value.kind === 'bool' ? String(entry.value.value) : textOf(entry?.value);
  if (entry === undefined || text === undefined || text === '') return [];
  if (text.includes('%s') || isTemplated(text))
    return checkOperator('validate', entry, "run a shell, as in `sh -c '… %s …'`");
  const message = '`validate` lacks `%s`, so the task fails whenever it has to write the file';
  const help = 'write `%s` where the command takes the file to check';
  return [report(entry, message, help)];
}

function checkOperator(subject: string, { value }: Entry, help: string): readonly RuleFinding[] {
  const command = isSensitive(value) ? '' : (textOf(value) ?? '');
  const range = findShellOperator(command);
  if (range === undefined) return [];
  const operator = command.slice(range.start, range.end);
  const shown = operator === '`' ? 'a backtick' : `\`${operator}\``;
  const message = `\`${subject}\` runs no shell, so the program gets ${shown} as plain text`;
  // The program may well accept the extra word.
  return [report(wordSpan({ value: command, span: value }, range), message, help, false)];
}

function checkPaths(module: string, args: Arguments): readonly RuleFinding[] {
  return (neededPaths.get(module) ?? []).flatMap((names) => {
    const given = names.flatMap((name) => args.get(name) ?? []);
    // A path is reported only if all the arguments that can stand for it are null or absent.
    const path = given.find(({ key }) => !replacingPath.has(key));
    if (path === undefined || given.some(({ value }) => value.kind !== 'null')) return [];
    const help =
      textAt(path.value) === '~'
        ? 'YAML reads `~` as null; for the home folder, write `"~"`, with the quotes'
        : 'write the path';
    const message = `\`${path.key}\` is null, so \`${module}\` gets no path`;
    return report(path, message, help);
  });
}

/** Makes a finding whose message `diff --fail-on` may print, since it has only words of Ansible and of the shell. */
function report(span: Span, message: string, help: string, isCertainFailure = true): RuleFinding {
  const forGate = { cause: `${message}.` };
  return {
    diagnostic: diagnostic('lint/unusable-argument', span, message, { help, forGate }),
    isCertainFailure,
  };
}

/**
 * Checks what happens when the inventory file is passed to Ansible's `-i`. Ansible should run it as
 * a script, but may parse its text if the script is not run or fails. See `docs/ansible.md`.
 */
import { basename, dirname, extname, isAbsolute, join } from 'node:path';
import { isReadInFolder } from '../../ansible/environments/source-folders.js';

import { hasPluginKey } from '../../ansible/environments/plugin-use.js';
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { commandFor } from '../../base/text/own-command.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { findProgram, programPaths } from '../../base/platform/find-program.js';
import { ok, type CheckResult } from './finding.js';
import { inspectGitMode } from './git-mode.js';
import { noexecMount } from './noexec-mount.js';
import { withPluginFindings } from './plugin.js';
import { findBesideWheel } from '../../base/platform/wheel.js';
import { readShebangCommand, withShebangPath } from './shebang.js';

/** The inventory file and its content. */
interface SourceFile {
  /** The absolute path, without resolving links. */
  readonly path: string;
  /** Its name in messages. */
  readonly name: string;
  readonly text: string;
  /** The folder that the user specified instead of the file, if any. */
  readonly namedFolder: string | undefined;
  readonly playbookFolder: string | undefined;
}

/** Returns all findings about the file itself. */
export async function inspectFile(
  system: System,
  file: SourceFile,
): Promise<readonly CheckResult[]> {
  const shebang = /^#![ \t]*([^\r\n]*)/.exec(file.text)?.[1]?.trim();
  const hasReturn = /^#![^\r\n]*\r/.test(file.text);
  return withPluginFindings(system, file, [
    ...inspectFolder(system, file),
    await inspectExecution(system, file, shebang),
    ...(shebang === undefined
      ? []
      : [hasReturn ? carriageReturn : inspectShebang(system, shebang)]),
    inspectGuard(file, shebang !== undefined),
    ...inspectLink(system, file),
  ]);
}

function inspectFolder(system: System, { path, namedFolder }: SourceFile): readonly CheckResult[] {
  if (namedFolder === undefined) return [];
  const otherFiles = (system.listFolder(namedFolder) ?? []).filter(
    (name) => isReadInFolder(name) && name !== basename(path),
  );
  const fileList = otherFiles
    .slice(0, 5)
    .map((name) => `\`${name}\``)
    .join(', ');
  return [
    {
      subject: 'folder',
      level: otherFiles.length === 0 ? 'note' : 'warning',
      message: `if \`-i\` is a folder, Ansible reads every file in it as an inventory${otherFiles.length === 0 ? '' : `, including ${fileList}${otherFiles.length > 5 ? ` and ${otherFiles.length - 5} more` : ''}`}`,
      remedy: `pass the file to Ansible: -i ${fileWord(displayName(system, path))}`,
    },
  ];
}

async function inspectExecution(
  system: System,
  { path, name }: SourceFile,
  shebang: string | undefined,
): Promise<CheckResult> {
  const word = shellWord(name);
  const isExecutable = system.machine().mayExecute(path);
  if (isExecutable && shebang !== undefined)
    return (await inspectGitMode(system, path)) ?? ok('exec-bit', `\`${name}\` is executable`);
  if (shebang !== undefined) {
    const { kind, reason, remedy } = explainNotExecutable(system, path);
    return {
      subject: 'exec-bit',
      level: 'error',
      message: `\`${name}\` has a shebang but is not executable${kind === 'bit' ? '' : `: ${reason}`}, so Ansible does not run it`,
      remedy: kind === 'mount' ? `${remedy}, or ${passProgramRemedy}` : remedy,
    };
  }
  if (isExecutable) {
    return {
      subject: 'exec-bit',
      level: 'error',
      message: `\`${name}\` is executable but does not have a shebang, so Ansible cannot run it and reads it as an Ansible YAML inventory`,
      remedy: 'add `#!/usr/bin/env inventory-script` as the first line',
    };
  }
  return {
    subject: 'exec-bit',
    level: 'note',
    message: `\`${name}\` is not executable, so it cannot be passed to \`-i\` directly`,
    remedy: `add \`#!/usr/bin/env inventory-script\` as the first line and run \`chmod +x ${word}\`, or ${passProgramRemedy}`,
  };
}

const passProgramRemedy = 'pass the program to Ansible: -i "$(command -v inventory-script)"';

const executable = 0o111;

/** Explains why an existing file cannot be executed, and how to fix that. */
function explainNotExecutable(
  system: System,
  path: string,
): {
  readonly kind: 'bit' | 'mount' | 'user';
  readonly reason: string;
  readonly remedy: string;
} {
  const machine = system.machine();
  const word = shellWord(displayName(system, path));
  if (((system.modeOf(path) ?? 0) & executable) === 0)
    return { kind: 'bit', reason: 'the executable bit is not set', remedy: `chmod +x ${word}` };
  const mount = noexecMount(machine.mounts(), system.realPath(path));
  if (mount !== undefined)
    return {
      kind: 'mount',
      reason: `the executable bit is set, but \`${mount}\` is mounted \`noexec\``,
      remedy: `mount \`${mount}\` without \`noexec\``,
    };
  return {
    kind: 'user',
    reason: `user \`${machine.user}\` does not have permission`,
    remedy: `chmod a+rx ${word}`,
  };
}

const carriageReturn: CheckResult = {
  subject: 'shebang',
  level: 'error',
  message:
    'the shebang ends with CRLF, so the system looks for a program whose name ends with a carriage return',
  remedy: 'save the file with LF line endings',
};

function inspectShebang(system: System, shebang: string): CheckResult {
  const [program = '', ...words] = shebang.split(/\s+/);
  if (program === '')
    return {
      subject: 'shebang',
      level: 'error',
      message: 'the shebang does not name a program',
      remedy: 'use `#!/usr/bin/env inventory-script`',
    };
  if (basename(program) !== 'env') return inspectProgram(system, program, words);
  const splits = /^(?:-S|--split-string)/.test(words[0] ?? '');
  if (!splits && words.length > 1) {
    return {
      subject: 'shebang',
      level: 'error',
      message: `\`env\` treats \`${words.join(' ')}\` as the name of a single program`,
      remedy: `use \`#!${program} -S ${words.join(' ')}\``,
    };
  }
  const command = readShebangCommand(system, `#!${shebang}`);
  const named = command.wrapper ?? command.program ?? '';
  return inspectProgram(withShebangPath(system, command), named, [command.program ?? '']);
}

/** Describes where a program was looked for, as a suffix for a message. */
function searchSuffix(program: string): string {
  if (!program.includes('/')) return ' on the PATH';
  return isAbsolute(program) ? '' : ' (relative to the working directory)';
}

/** Checks the program that the shebang points to. */
function inspectProgram(
  system: System,
  programName: string,
  words: readonly string[],
): CheckResult {
  const program = findProgram(system, programName);
  if (program === undefined) {
    const [blocked] = programPaths(system, programName).filter(
      (path) => system.kindOf(path) === 'file',
    );
    if (blocked !== undefined) {
      const { reason, remedy } = explainNotExecutable(system, blocked);
      return {
        subject: 'shebang',
        level: 'error',
        message: `the shebang points to \`${blocked}\`, which cannot be run: ${reason}`,
        remedy,
      };
    }
    return {
      subject: 'shebang',
      level: 'error',
      message: `the shebang points to \`${programName}\`, which does not exist${searchSuffix(programName)}`,
      remedy: programName.includes('/')
        ? 'use the path of an existing program'
        : (adviseActivation(system, programName) ?? 'install it, or add its folder to the PATH'),
    };
  }
  const isInventoryScript =
    basename(programName).startsWith('inventory-script') ||
    words.some((word) => basename(word).startsWith('inventory-script'));
  if (!isInventoryScript)
    return {
      subject: 'shebang',
      level: 'warning',
      message: `the shebang points to \`${programName}\`, which is not inventory-script`,
      remedy: 'use `#!/usr/bin/env inventory-script`',
    };
  return ok('shebang', `the shebang points to \`${program}\``);
}

function adviseActivation(system: System, programName: string): string | undefined {
  const path = findBesideWheel(system, programName);
  return path && `activate its Python environment, or add \`${dirname(path)}\` to the PATH`;
}

/** The file extensions that Ansible's own YAML inventory plugin accepts. */
const readAsYaml = new Set(['', '.yaml', '.yml', '.json']);

function inspectGuard({ name, text }: SourceFile, hasShebang: boolean): CheckResult {
  if (!/^[^#\s]/m.test(text.replace(/^\uFEFF/, '').replace(/^---$/m, ''))) {
    return {
      subject: 'guard',
      level: 'error',
      message: `\`${name}\` contains only comments, so Ansible treats it as an empty inventory even if this program fails`,
      remedy: `restore the file and run \`${commandFor(name)('validate')}\` before the play`,
    };
  }
  if (hasPluginKey(text))
    return ok(
      'guard',
      '`plugin: inventory-script` keeps other inventory plugins from reading the file',
    );
  const isYaml = readAsYaml.has(extname(name));
  const withoutShebang = isYaml ? 'warning' : 'note';
  return {
    subject: 'guard',
    level: hasShebang ? 'error' : withoutShebang,
    message: isYaml
      ? `\`${name}\` does not set \`plugin: inventory-script\`: if it fails or is not run, Ansible reads it as a YAML inventory with groups \`tags\` and \`services\``
      : `\`${name}\` does not set \`plugin: inventory-script\`; Ansible's own inventory plugins reject this file extension anyway`,
    remedy: 'add `plugin: inventory-script` as the first key',
  };
}

function inspectLink(system: System, { path, name }: SourceFile): readonly CheckResult[] {
  const target = system.realPath(path);
  const [folder, targetFolder] = [dirname(path), dirname(target)];
  if (target === path || system.realPath(folder) === targetFolder) return [];
  const hasVarsFolder = (parent: string): boolean =>
    ['group_vars', 'host_vars'].some(
      (subfolder) => system.kindOf(join(parent, subfolder)) === 'folder',
    );
  const missesVars = hasVarsFolder(targetFolder) && !hasVarsFolder(folder);
  return [
    {
      subject: 'symlink',
      level: missesVars ? 'warning' : 'note',
      message: `\`${name}\` is a link to \`${target}\`: Ansible looks for \`group_vars\` and \`host_vars\` in \`${folder}\`, next to the link${missesVars ? `, not in \`${targetFolder}\`, which contains them` : ''}`,
      ...(missesVars
        ? {
            remedy: `pass the file itself to Ansible, or link the folders too: -i ${shellWord(target)}`,
          }
        : {}),
    },
  ];
}

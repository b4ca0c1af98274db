/**
 * A reader of the documentation at a terminal: a folder, and a shell that keeps its working
 * directory and variables.
 */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { projectRoot, temporaryFolder, tool, type Ansible } from '../ansible.js';
import { runCommandLine } from '../command-line.js';

/** Standard error and standard output together. The reader's folder is called `/fleet` in it. */
interface Result {
  readonly exitCode: number | string;
  readonly output: string;
}

/**
 * Matches a command without pipes or redirections. These run in this process, which is ten times
 * faster.
 */
const simpleCommand = /^inventory-script (?!.*--(?:list|host)\b)([^|<>&;]*)$/;

const installCommand = /(?:^|[;&|] *)(?:sudo|np[mx]|pipx?|apt|dnf|install|code) /;

export class Reader {
  env: Record<string, string | undefined>;
  private readonly home = temporaryFolder('reader');
  private folder = temporaryFolder('page');
  private cwd = this.folder;

  constructor(ansible: Ansible) {
    writeFileSync(join(this.home, '.gitconfig'), '[user]\nname = Anna\nemail = anna@example.org\n');
    writeFileSync(join(this.home, '.ansible.cfg'), '');
    const { PATH = '', PYTHONPATH, PYTHONWARNINGS, LC_ALL } = ansible.environment;
    this.env = {
      PATH: `${ansible.programs}:${PATH}`,
      PYTHONPATH,
      PYTHONWARNINGS,
      LC_ALL,
      HOME: this.home,
      ANSIBLE_NOCOWS: '1',
      ANSIBLE_PYTHON_INTERPRETER: ansible.interpreter,
      ANSIBLE_REMOTE_TEMP: join(this.home, 'remote'),
    };
  }

  /**
   * Continues in a copy of a folder of the repository, after running its `setup.sh`, if any. `.`
   * copies the examples only.
   */
  async enter(path: string): Promise<void> {
    this.cwd = this.folder = temporaryFolder('page');
    const part = path === '.' ? 'examples' : '';
    cpSync(join(projectRoot, path, part), join(this.folder, part), {
      recursive: true,
      filter: (source) => !/\/made$|\/\.[^/]*\.state\.\w+$/.test(source),
    });
    const setup = join(this.folder, 'setup.sh');
    if (!existsSync(setup)) return;
    for (const command of readFileSync(setup, 'utf8').trim().split('\n')) {
      const { exitCode, output } = await this.run(command);
      if (exitCode !== 0) throw new Error(`${path}/setup.sh: \`${command}\` failed\n${output}`);
    }
  }

  /** Saves a file as an editor does: a new file is not executable. */
  save(path: string, text: string): void {
    mkdirSync(dirname(join(this.cwd, path)), { recursive: true });
    writeFileSync(join(this.cwd, path), text);
  }

  async run(command: string): Promise<Result> {
    if (installCommand.test(command))
      throw new Error(
        `\`${command}\` may change this machine; mark its block as \`tested by\` or \`untested\``,
      );
    const words = simpleCommand.exec(command)?.[1];
    const { exitCode, output } = await (words === undefined
      ? this.runInShell(command)
      : this.runInProcess(words));
    return { exitCode, output: output.replaceAll(this.folder, '/fleet') };
  }

  private async runInProcess(words: string): Promise<Result> {
    const args = (await this.runInShell(`printf '%s\\0' ${words}`)).output.split('\0').slice(0, -1);
    const system = { ...nodeSystem, cwd: this.cwd, env: this.env };
    const { exitCode, stdout, stderr } = await runCommandLine(system, args, tool);
    return { exitCode, output: stdout + stderr };
  }

  private async runInShell(command: string): Promise<Result> {
    const script = `exec 3>&2 2>&1; trap 'env -0 >&3' EXIT; set -o pipefail; umask 022\n${command}`;
    const { code, stdout, stderr } = await run('bash', ['--norc', '-c', script], {
      cwd: this.cwd,
      env: this.env,
    });
    const variables = Array.from(
      stderr.matchAll(/(\w+)=([^\0]*)\0/g),
      ([, name = '', value]) => [name, value] as const,
    );
    this.env = Object.fromEntries(variables);
    this.cwd = this.env.PWD ?? this.cwd;
    return { exitCode: code, output: stdout };
  }
}

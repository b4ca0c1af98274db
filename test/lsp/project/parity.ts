/** Edits a random project in an editor and on its disk, and compares what the editor shows with `explain` and `lint`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'chai';
import type { System } from '../../../src/base/platform/system.js';
import type { Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { readExplanation, type Block } from '../../support/law/answers.js';
import { editProject } from '../../support/law/edits.js';
import {
  buildProject,
  hostNames,
  iniInventory,
  renderProject,
  typedInventory,
  type Project,
} from '../../support/law/project.js';
import { show } from '../../support/law/verdict.js';
import { createDisk, type Disk, type ProjectEditor } from '../../support/editor/project-editor.js';

type Files = Readonly<Record<string, string | undefined>>;

export interface Counts {
  values: number;
  findings: number;
}

const rounds = 3;

/** With `ansible`, the project has an INI inventory. The commands read another disk, on which all is saved. */
export async function checkParity(
  start: (disk: Disk) => Promise<ProjectEditor>,
  seed: number,
  counts: Counts,
  ansible?: Ansible,
): Promise<void> {
  const project: Project = {
    ...buildProject(seed),
    inventory: ansible ? iniInventory : typedInventory,
  };
  let files: Files = render(project, 0);
  const [editor, saved] = [
    await start(createDisk(files as Record<string, string>, ansible)),
    createDisk(files as Record<string, string>, ansible),
  ];
  await editor.type('site.yml');
  await editor.hover('site.yml', editor.text('site.yml').indexOf("'v0': v0") + 6);
  for (let round = 1; round <= rounds; round++) {
    for (let count = 0; count < 3; count++) editProject(project, new Set());
    const next: Files = render(project, round);
    for (const name of new Set([...Object.keys(files), ...Object.keys(next)])) {
      const text = next[name];
      if (text === files[name]) continue;
      saved.write(name, text);
      const staysUnsaved = name in files && /\.ya?ml$/.test(name) && project.draft.chance(60);
      if (text !== undefined && staysUnsaved) await editor.type(name, text);
      else await Promise.all([editor.close(name), editor.save(name, text)]);
    }
    files = next;
    const values = await compareValues(
      editor,
      saved.system,
      `v${round - 1}`,
      ansible ? [project.draft.pick(hostNames)] : hostNames,
    );
    const findings = await compareFindings(editor, saved.system);
    counts.values += values;
    counts.findings += findings;
  }
}

/** Each round creates a file with a mistake, and removes that of the round before. */
function render(project: Project, round: number): Record<string, string> {
  const { [iniInventory]: ini = '', ...files } = renderProject(project);
  return {
    ...files,
    ...(project.inventory === iniInventory && { [iniInventory]: ini }),
    [`inventory/host_vars/h${(round % 2) * 2 + 1}/round${round}.yml`]: `v${round % 3}: lost\nv${round % 3}: round${round}\n`,
  };
}

/** At each task that prints the variable, the hover has the values of all plays that `explain` sees reading it there. */
async function compareValues(
  editor: ProjectEditor,
  system: System,
  name: string,
  hosts: readonly string[],
): Promise<number> {
  let count = 0;
  for (const host of hosts) {
    const { blocks } = readExplanation(
      await runCommandLine(system, ['explain', host, name, '--json']),
      name,
      system.cwd,
    );
    for (const place of new Set(blocks.flatMap(({ reads }) => reads))) {
      const [file = '', line] = place.split(':');
      const lines = editor.text(file).split('\n');
      const column = lines[Number(line) - 1]?.indexOf(`'${name}': ${name}`) ?? -1;
      if (column < 0) continue;
      const offset = lines.slice(0, Number(line) - 1).join('\n').length + column + 7;
      const texts = listValueTexts((await editor.hover(file, offset)) ?? '', host);
      // A block lists only its first reads in a file, and only its first files.
      const inFile = blocks.filter(
        ({ reads, hasMoreReads }) =>
          hasMoreReads || reads.some((read) => read.startsWith(`${file}:`)),
      );
      const title = `${name} of ${host} at ${place}`;
      const choices = inFile.flatMap(listChoices);
      const shown = texts.flatMap((text) => listMeant(text, choices));
      expect(choices, title).to.include.members(shown);
      for (const block of inFile.filter(({ reads }) => reads.includes(place)))
        expect(
          listChoices(block).some((value) => shown.includes(value)),
          title,
        ).to.equal(true);
      count++;
    }
  }
  return count;
}

/** A block joins the tasks before and after a loop or `register`, which a hover tells apart. */
function listChoices({ value, possible }: Block): unknown[] {
  return possible.some(({ kind }) => /^(?:loop_var|register)$/.test(kind))
    ? [value, undefined]
    : [value];
}

/** A hover shortens a long value, which then stands for each choice that starts like it. */
function listMeant(text: string | undefined, choices: readonly unknown[]): unknown[] {
  if (!text?.endsWith('…')) return [text && JSON.parse(text)];
  const meant = choices.filter((value) => show(value).startsWith(text.slice(0, -1)));
  return meant.length > 0 ? meant : [text];
}

function listValueTexts(hover: string, host: string): (string | undefined)[] {
  const isListed = (names: string): boolean =>
    names.split(', ').some((own) => {
      const [, from = '', to = from] = /^h\[?(\d)(?::(\d))?/.exec(own) ?? [];
      return `h${from}` <= host && host <= `h${to}`;
    });
  const values = [
    ...hover.matchAll(/^(?:`(.*)`|not set.*|decided by a run) on \d+ hosts?: `([^`]*)`/gm),
  ]
    .filter(([, , names = '']) => isListed(names))
    .map(([, json]) => json);
  return [...new Set(values)];
}

interface Reported {
  readonly code: string;
  readonly message: string;
  readonly file: string;
  readonly line: number;
}

async function compareFindings(editor: ProjectEditor, system: System): Promise<number> {
  const { stdout } = await runCommandLine(system, ['lint', '-r', '.', '--format', 'json']);
  const expected = (JSON.parse(stdout) as { diagnostics: Reported[] }).diagnostics
    .map(({ file, line, code, message }) => `${file}:${line} ${code} ${message}`)
    .sort();
  const shown = () =>
    editor.findings(
      ({ code, message }) => `${String(code)} ${(message as string).split('\n')[0] ?? ''}`,
    );
  for (let tries = 0; tries < 600 && !isDeepStrictEqual(shown(), expected); tries++)
    await sleep(50);
  expect(shown()).to.deep.equal(expected);
  return expected.length;
}

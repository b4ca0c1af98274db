/** Random questions for an analysis, and random edits of the project under it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import type { Analysis } from '../../../src/analysis/analysis.js';
import { findDefinitions } from '../../../src/analysis/search/definitions.js';
import { findUses, isUsed } from '../../../src/analysis/search/uses.js';
import type { OpenInventory } from '../../../src/ansible/layers/open-inventory.js';
import { openExplainedProject, viewAsNamed } from '../../../src/analysis/traces/named-plays.js';
import type { Outcome } from '../../../src/base/diagnostics/diagnostic.js';
import { formatLocation } from '../../../src/base/source/position.js';
import { explainInPlays } from '../../../src/cli/explain/explain-in-plays.js';
import { explainInProject } from '../../../src/cli/explain/explain-in-project.js';
import { readPlayFlags } from '../../../src/cli/inventory/play-flags.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { getValue } from '../../../src/query/show/get-value.js';
import { plainText } from '../../../src/query/show/look-up-value.js';
import { writeFiles, type Files } from '../repository.js';
import { hostNames, variableNames } from '../role-projects.js';

export const question = fc.record({
  command: fc.constantFrom('explain', 'explain host', 'explain --all', 'names', 'get'),
  host: fc.constantFrom(...hostNames),
  name: fc.constantFrom(...variableNames),
  playbook: fc.constantFrom([], ['site.yml']),
});

export type Question = typeof question extends fc.Arbitrary<infer T> ? T : never;

/** The answer with all its warnings, as plain data. */
export async function ask(
  { value: inventory, diagnostics }: Outcome<OpenInventory>,
  { command, host, name, playbook }: Question,
): Promise<unknown> {
  const { system } = inventory.files;
  const play = {
    ...readPlayFlags(system, { 'playbook-dir': undefined }),
    playbooks: playbook,
  };
  const selected = inventory.select({ ...everything, hosts: [host] }).value;
  const view = await viewAsNamed(inventory, selected, play);
  const warnings = [...diagnostics, ...view.diagnostics].map(({ message }) => message);
  if (command === 'get') {
    const { value, notes } = await getValue(
      { inventory, shown: playbook.length > 0 ? selected : view.value, play },
      { path: name, evaluates: true, reveals: false },
    );
    return { warnings, notes, value: value.ok ? plainText(value.value, true) : value.error };
  }
  if (command === 'explain --all') {
    const whole = await viewAsNamed(inventory, inventory.select(everything).value, play);
    const { text, data } = await explainInProject(inventory, whole.value, [name], play);
    return { text: text(true, true, new Set()), data: JSON.stringify(data) };
  }
  if (command === 'names') {
    const project = openExplainedProject(inventory, play);
    const [set, read] = [findDefinitions(project, name), findUses(project, name)];
    return {
      definitions: set.definitions.map(({ kind, span }) => `${kind} ${formatLocation(span)}`),
      uses: read.uses.map(({ how, span }) => `${how} ${formatLocation(span)}`),
      gaps: [set, read].map(({ gaps }) => gaps.map(({ message }) => message)),
      isUsed: isUsed(project, name),
    };
  }
  const keys = command === 'explain' ? [name] : [];
  const { text, data } = await explainInPlays(inventory, selected, keys, play);
  return { warnings, text, data: JSON.stringify(data) };
}

export const edit = fc.record({
  file: fc.nat(),
  kind: fc.constantFrom('other', 'other', 'other', 'template', 'broken', 'removed'),
  isSaved: fc.boolean(),
});

export type Edit = typeof edit extends fc.Arbitrary<infer T> ? T : never;

export interface EditedProject {
  readonly folder: string;
  readonly analysis: Analysis;
  /** By absolute path. */
  readonly unsaved: ReadonlyMap<string, string>;
}

/**
 * Takes a file of `other`, which the project may not have yet. Removing a file is always saved, and
 * so is each edit of a link to a folder, because an editor cannot open one.
 */
export function applyEdit(
  project: EditedProject,
  other: Files,
  { file, kind, isSaved }: Edit,
): EditedProject {
  const { folder, analysis } = project;
  const names = Object.keys(other);
  const name = names[file % names.length];
  if (name === undefined) throw new Error('there is no file to edit');
  const path = join(folder, name);
  const content = {
    other: other[name],
    template: `${variableNames[0] ?? ''}: "{{ ${variableNames[1] ?? ''} | default(hostvars.h1.size) }}"\n`,
    broken: `${variableNames.join(': [')}\n`,
    removed: undefined,
  }[kind];
  const unsaved = new Map(project.unsaved);
  if (typeof content === 'string' && typeof other[name] === 'string' && !isSaved)
    return {
      folder,
      analysis: analysis.change(path, content),
      unsaved: unsaved.set(path, content),
    };
  if (content === undefined) rmSync(path, { force: true });
  else writeFiles(folder, { [name]: content });
  unsaved.delete(path);
  return { folder, analysis: analysis.change(path), unsaved };
}

/** Projects that apply services with the installed collection, and what their plays report. */
import { expect } from 'chai';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectRoot, temporaryFolder, tool, type RunResult } from '../ansible.js';

let collections: string | undefined;

/** A collections path outside the checkout that holds this build's collection. */
export function installCollection(): string {
  if (collections === undefined) {
    collections = temporaryFolder('collections');
    execFileSync(process.execPath, [tool, 'collection', 'install', collections], { stdio: 'pipe' });
  }
  return collections;
}

/** A collections path with the output of `git archive RELEASE:packages/collection`, which a shallow clone could not make. */
export function unpackReleasedCollection(release: '42e0bf04' | 'bc254e18'): string {
  const path = temporaryFolder('collections');
  const folder = join(path, 'ansible_collections/inventory_script/core');
  mkdirSync(folder, { recursive: true });
  const archive = join(projectRoot, `test/fixtures/services/collection-${release}.tar.gz`);
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
  return path;
}

/** The steps that the role reported, in order. */
export function listSteps({ stdout }: Pick<RunResult, 'stdout'>): string[] {
  return Array.from(
    stdout.matchAll(/^ok: .* => \(item=.*\) => \{\n +"msg": (".*")\n\}/gm),
    ([, text = '']) => JSON.parse(text) as string,
  );
}

export function write(path: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** Replaces a string, which must occur in the file. */
export function edit(path: string, old: string, text: string): void {
  const before = readFileSync(path, 'utf8');
  expect(before).to.include(old);
  writeFileSync(path, before.replace(old, text));
}

/** A folder with an executable `inventory.yaml` and other files. */
export function writeProject(inventory: string, files: Record<string, string> = {}): string {
  const folder = temporaryFolder('project');
  write(join(folder, 'inventory.yaml'), inventory, 0o755);
  for (const [name, text] of Object.entries(files)) write(join(folder, name), text);
  return folder;
}

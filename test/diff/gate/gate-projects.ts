/** Commits for `diff --tasks --fail-on failure`. `«old→new»` marks an edit in the text or the path of a file. */
import type { MissingName } from '../../../src/diff/model/task-changes.js';

export interface GateRow {
  readonly title: string;
  readonly files: Readonly<Record<string, string>>;
  readonly gate: 'passes' | 'fails';
  readonly missing?: Partial<MissingName>;
  /** What Ansible says as it fails on the new side. Without it, the new side works. */
  readonly error?: RegExp;
  /** The flags with which the new side works nevertheless. */
  readonly worksWith?: readonly string[];
  /** True if the old side fails too. */
  readonly wasBroken?: boolean;
}

export function filesOf({ files }: GateRow, side: 'old' | 'new'): Record<string, string> {
  const choose = (text: string): string =>
    text.replaceAll(/«([^→]*)→([^»]*)»/g, side === 'old' ? '$1' : '$2');
  const entries = Object.entries({ 'inventory.yaml': inventory('web'), ...files });
  return Object.fromEntries(
    entries.flatMap(([path, text]) => (choose(path) ? [[choose(path), `${choose(text)}\n`]] : [])),
  );
}

export function inventory(tag: string): string {
  return `plugin: inventory-script\ntags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [${tag}]}]`;
}

export function play(tasks: string, keywords = ''): string {
  return `- {hosts: all, gather_facts: false, ${keywords} tasks: [${tasks}]}`;
}

export const greets = '{debug: {msg: hello}}';
export const writes = '{template: {src: app.j2, dest: ./app.conf}}';

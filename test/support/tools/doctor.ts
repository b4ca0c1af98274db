/** Runs `doctor` in temporary folders on disk. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeDisk } from '../../../src/ansible/cache/disk.js';
import { examine } from '../../../src/tools/doctor/doctor.js';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder, tool } from '../ansible.js';
import { writeInventory } from '../tool.js';

/** A folder with the program, for a PATH. */
export const programs = temporaryFolder('programs');
symlinkSync(tool, join(programs, 'inventory-script'));
export const body =
  'tags:\n  home: {order: 1, vars: {ntp: {a: 1}, zone-name: x}}\nhosts: [{name: gena, tags: [home]}, {name: lanst, vars: {rack: a3}}]\n';

export interface Situation {
  readonly env?: Readonly<Record<string, string>>;
  /** The path to examine. Defaults to the inventory file. */
  readonly named?: string;
  /** The folder of the playbooks, and other inventories of the same plays. */
  readonly playbookFolder?: string;
  readonly otherInventories?: readonly string[];
  /** Replacements for methods of the real system. */
  readonly overrides?: Partial<System>;
}

/** The findings in a folder; passed checks are omitted unless requested. */
export async function findingsIn(
  folder: string,
  { env = {}, named = 'inventory.yaml', overrides = {}, ...doctorOptions }: Situation = {},
): Promise<readonly CheckResult[]> {
  const system: System = {
    ...nodeSystem,
    cwd: folder,
    env: { PATH: programs, HOME: folder, ...env },
    ...overrides,
  };
  const path = named === '.' ? join(folder, 'inventory.yaml') : join(folder, named);
  return await examine(system, {
    inventory: { path },
    named,
    ...doctorOptions,
    node: '20.19.0',
    disk: nodeDisk,
  });
}

export const bad = (findings: readonly CheckResult[]): readonly string[] =>
  findings
    .filter((finding) => finding.level === 'error' || finding.level === 'warning')
    .map(({ subject, level }) => `${level} ${subject}`);
export const about = (
  findings: readonly CheckResult[],
  subject: CheckResult['subject'],
): CheckResult =>
  findings.find((finding) => finding.subject === subject) ?? expect.fail(`nothing of ${subject}`);

export function fleet(text = body): string {
  const folder = temporaryFolder('fleet');
  writeInventory(folder, text);
  return folder;
}

/** What the removal of a service deletes, restores and keeps, below `services_root`. Each row is one file. */
import { expect } from 'chai';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { exampleVersions, temporaryFolder } from '../../support/ansible.js';
import { deploy, runPlay } from '../../support/service-roles.js';
import { listSteps, write, writeProject } from '../../support/services/services.js';

type Stage = 'first' | 'second' | 'removal';
/** Text is a file, and null is none. */
type Entry = string | null | { readonly link: string };

interface Row {
  readonly title: string;
  /** The service that has the config in each stage; by default, `app` in all. */
  readonly services?: Partial<Record<Stage, string | null>>;
  /** What somebody else puts there before a stage. */
  readonly put?: Partial<Record<Stage, Entry>>;
  readonly config?: object;
  /** More fields for the removal. */
  readonly atLast?: object;
  readonly left: Entry;
  /** The original of which the removal names a copy. */
  readonly saved?: Entry;
  readonly warning?: string;
  /** Whether the removal warns that an earlier release may have written what is left. */
  readonly isAdopted?: true;
}

const never = { first: null, second: null };
const original = 'the s3cret of the system';
const unknown = 'is not known to come from the service';
const fixed = { template: { inline: 'fixed\n' } };
const link = { link: 'elsewhere' };

const rows: readonly Row[] = [
  { title: 'deletes a file that it created and changed', left: null },
  { title: 'restores a file that it replaced twice', put: { first: original }, left: original },
  { title: 'restores a link', put: { first: link }, left: link },
  {
    title: 'restores a file if somebody has deleted the replacement',
    put: { first: original, removal: null },
    left: original,
  },
  { title: 'takes no edit of its file for an original', put: { second: 'edit' }, left: null },
  {
    title: 'restores a file of which it changed only the mode',
    config: { ...fixed, mode: '0644' },
    put: { first: 'fixed\n' },
    isAdopted: true,
    left: 'fixed\n',
  },
  {
    title: 'leaves a file that was already right when a deployed service got the config',
    services: { first: null },
    config: fixed,
    put: { second: 'fixed\n' },
    isAdopted: true,
    left: 'fixed\n',
  },
  {
    title: 'restores a file that had the content of its first deployment',
    put: { first: 'first' },
    isAdopted: true,
    left: 'first',
  },
  {
    title: 'takes no edit of such a file for its original',
    put: { first: 'first', second: 'edit' },
    isAdopted: true,
    left: 'first',
  },
  {
    title: 'keeps a file without a record that has its content',
    services: never,
    put: { removal: 'removal' },
    left: 'removal',
    warning: unknown,
  },
  ...[original, link].map((entry) => ({
    title: `keeps ${typeof entry === 'string' ? 'a file' : 'a link'} that it never wrote`,
    services: never,
    put: { first: entry },
    left: entry,
    warning: unknown,
  })),
  {
    title: 'keeps a file without a record if its template fails',
    services: never,
    config: { template: { inline: '{{ gone }}' } },
    put: { first: original },
    left: original,
    warning: unknown,
  },
  {
    title: 'keeps a file that somebody has rewritten',
    put: { removal: 'theirs' },
    left: 'theirs',
    warning: 'has changed since the service wrote it',
  },
  {
    title: 'puts no original over a newer file',
    put: { first: 'older', removal: 'theirs' },
    left: 'theirs',
    warning: 'has changed since the service replaced it',
  },
  {
    title: 'deletes any file with `state: absent`',
    services: never,
    put: { first: original },
    atLast: { state: 'absent' },
    left: null,
  },
  ...['an earlier file', link].map((entry) => ({
    title: `deletes a file with \`state: absent\`, and keeps ${entry === link ? 'a link' : 'a file'} that it replaced`,
    put: { first: entry },
    atLast: { state: 'absent' },
    left: null,
    saved: entry,
  })),
  {
    title: 'keeps the file of a config that was dropped',
    services: { removal: null },
    left: 'second',
  },
  {
    title: 'restores the original of a config that came from another service',
    services: { first: 'other' },
    put: { first: original },
    left: original,
  },
  {
    title: 'keeps the file of another service, even with equal content',
    services: { first: 'other', second: 'other' },
    config: fixed,
    left: 'fixed\n',
    warning: 'was last managed by the service other',
  },
  {
    title: 'restores a file that came after a rejected first attempt',
    services: { first: 'rejected' },
    put: { second: original },
    left: original,
  },
];

const dropIn = (unit: string) => `/etc/systemd/system/${unit}.service.d/app.conf`;

function writeInventory(stage: Stage): string {
  const configsOf = (service: string) =>
    rows.flatMap((row, index) => {
      if ({ [stage]: 'app', ...row.services }[stage] !== service) return [];
      const config = { path: `/f${index}`, template: { inline: '{{ stage }}' }, ...row.config };
      return [[`f${index}`, { ...config, ...(stage === 'removal' && row.atLast) }] as const];
    });
  const more = {
    app: { fresh: { path: dropIn('fresh'), ...fixed }, older: { path: dropIn('older'), ...fixed } },
    other: { own: { path: '/other', ...fixed } },
    // Its first file cannot be written, so the run ends before the others.
    rejected: { a: { path: `/new/${'x'.repeat(300)}`, ...fixed } },
  };
  const services = Object.entries(more).map(([name, configs], order) => [
    name,
    { order, configs: { ...configs, ...Object.fromEntries(configsOf(name)) } },
  ]);
  const assigned = {
    first: { app: {}, other: {}, rejected: {} },
    second: { app: {}, other: {} },
    removal: { app: { state: 'absent' } },
  };
  return `#!/usr/bin/env inventory-script\n${JSON.stringify({
    plugin: 'inventory-script',
    tags: { box: { services: assigned[stage], vars: { stage } } },
    services: Object.fromEntries(services) as object,
    hosts: [{ name: 'a', tags: ['box'], transport: { type: 'local' } }],
  })}`;
}

function read(path: string): Entry {
  const status = lstatSync(path, { throwIfNoEntry: false });
  if (status === undefined) return null;
  return status.isSymbolicLink() ? { link: readlinkSync(path) } : readFileSync(path, 'utf8');
}

function put(path: string, entry: Entry): void {
  rmSync(path, { force: true });
  if (typeof entry === 'string') write(path, entry, 0o640);
  else if (entry !== null) symlinkSync(entry.link, path);
}

for (const ansible of await exampleVersions())
  describe(`the removal of a service, with ${ansible.label}`, function () {
    const root = temporaryFolder('root');
    const records = join(root, 'var/lib/inventory-script/files');
    const readAll = () => rows.map((_, index) => read(join(root, `f${index}`)));
    const listOriginals = () =>
      readdirSync(records)
        .map((name) => join(records, name))
        .filter((path) => read(path) === original);
    const prepare = (stage: Stage) => {
      for (const [index, row] of rows.entries())
        if (row.put?.[stage] !== undefined) put(join(root, `f${index}`), row.put[stage]);
    };
    const run = async (stage: Stage, code: number, ...flags: string[]) => {
      const args = [deploy, '-e', `services_root=${root}`, '--diff', '-vvv', ...flags];
      const result = await runPlay(ansible, writeProject(writeInventory(stage)), args);
      expect(result.code, result.output).to.equal(code);
      expect(result.output).to.not.include('s3cret');
      const text = result.output.replace(/\s+/g, ' ');
      return { text, steps: listSteps({ stdout: result.output }) };
    };
    let modes: number[];
    let planned: { steps: string[]; before: Entry[]; after: Entry[] };
    let removal: Awaited<ReturnType<typeof run>>;

    before(async () => {
      mkdirSync(join(root, dropIn('older'), '..'), { recursive: true });
      prepare('first');
      await run('first', 2);
      prepare('second');
      await run('second', 0);
      modes = [records, ...listOriginals()].map((path) => lstatSync(path).mode & 0o777);
      prepare('removal');
      const before = readAll();
      planned = { before, steps: (await run('removal', 0, '--check')).steps, after: readAll() };
      removal = await run('removal', 0);
    });

    for (const [index, { title, left, saved, warning, isAdopted = false }] of rows.entries())
      it(title, () => {
        expect(read(join(root, `f${index}`))).to.deep.equal(left);
        const copy = new RegExp(`original of \\S+/f${index} as (\\S+)`).exec(
          removal.steps.join(' '),
        );
        expect(copy?.[1] && read(copy[1])).to.deep.equal(saved);
        const pattern = `/f${index} stays as it is, because it ([^;]+);[^\\[]*? \`state: absent\``;
        expect(new RegExp(pattern).exec(removal.text)?.[1]).to.equal(warning);
        expect(removal.text.includes(`/f${index} is left as it was`)).to.equal(isAdopted);
      });

    it('restores the mode too', () => {
      expect(lstatSync(join(root, 'f1')).mode & 0o777).to.equal(0o640);
    });

    it('deletes only the folder of drop-ins that it created', () => {
      const folders = ['fresh', 'older'].map((unit) => join(root, dropIn(unit), '..'));
      expect(folders.map((path) => existsSync(path))).to.deep.equal([false, true]);
    });

    it('finds the originals private, and leaves no copy of those that are back', () => {
      expect(modes).to.deep.equal([0o700, 0o600, 0o600, 0o600, 0o600]);
      expect(listOriginals()).to.deep.equal([]);
    });

    it('is foreseen by --check, which changes nothing', () => {
      expect(planned.steps).to.deep.equal(removal.steps).and.to.include(`remove ${root}/f0`);
      expect(planned.after).to.deep.equal(planned.before);
    });

    it('changes nothing in the next run, and does not warn of a restored file', async () => {
      const { text } = await run('removal', 0);
      expect(text).to.include('changed=0').and.to.not.include('/f1 stays');
      expect(readAll()).to.deep.equal(rows.map(({ left }) => left));
    });
  });

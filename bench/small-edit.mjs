/** How the review of an edit that reaches ten hosts grows with the hosts and plays that it does not reach. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { measureInTurn, table } from './measure.mjs';
import { describeFigure } from './verdict.mjs';

/** Each play is for three tags, and each tag has ten hosts. */
const sizes = [
  { hostCount: 1000, playCount: 30 },
  { hostCount: 10_000, playCount: 300 },
];
const limit = 12;

/** After a `group_by`, only the groups that fit its key may have gained hosts. */
const firstPlays = {
  'only plays for tags': '',
  'a `group_by` comes first':
    '- {hosts: all, tasks: [group_by: {key: "os_{{ ansible_system }}"}]}\n',
};

/** Sets the exit code if a limit is missed. */
export function measureSmallEdit({ work, tool, env }, rounds) {
  const rows = Object.entries(firstPlays).map(([title, firstPlay], index) => {
    const commands = sizes.map((size) => ({
      command: [tool, 'diff', 'HEAD', '--tasks', '--fail-on', 'warning'],
      cwd: generateProject(join(work, `small-edit-${index}-${size.hostCount}`), size, firstPlay),
      env,
      expected: 'workers=8',
    }));
    const [small, large] = measureInTurn(commands, rounds);
    const growth = large.processorSeconds / small.processorSeconds;
    return [
      title,
      ...[small, large].map(
        (run) => `${run.processorSeconds.toFixed(2)} s, ${Math.round(run.megabytes)} MB`,
      ),
      describeFigure(`small edit: ${title}`, growth, limit),
    ];
  });
  const headings = sizes.map(
    ({ hostCount, playCount }) => `${hostCount.toLocaleString('en')} hosts, ${playCount} plays`,
  );
  return `## A small edit

The processor time of \`diff --tasks --fail-on warning\` for an edit that reaches ten hosts. Ten times the hosts and plays may take ${limit} times as long.

${table(['playbook', ...headings, 'growth'], rows)}`;
}

/** Commits a project, edits the value of one tag, and returns the folder. */
function generateProject(folder, { hostCount, playCount }, firstPlay) {
  const tagCount = hostCount / 10;
  const repeat = (count, write) =>
    Array.from({ length: count }, (_, index) => write(index)).join('');
  const tags = repeat(tagCount, (tag) => `  app${tag}: {vars: {workers: 2}}\n`);
  const hosts = repeat(
    hostCount,
    (host) => `  - {name: srv${host}, tags: [app${host % tagCount}]}\n`,
  );
  const plays = repeat(
    playCount,
    (play) => `- hosts: app${play}:app${play + playCount}:app${play + 2 * playCount}
  tasks:
    - copy: {content: "workers={{ workers }}", dest: /etc/app${play}.conf}
`,
  );
  const inventory = `tags:\n${tags}hosts:\n${hosts}`;
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=bench', '-c', 'user.email=bench@example.org', ...args], {
      cwd: folder,
    });
  mkdirSync(folder);
  writeFileSync(join(folder, 'ansible.cfg'), '[defaults]\ninventory = inventory.yaml\n');
  writeFileSync(join(folder, 'site.yml'), firstPlay + plays);
  writeFileSync(join(folder, 'inventory.yaml'), inventory);
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'bench');
  writeFileSync(join(folder, 'inventory.yaml'), inventory.replace('workers: 2', 'workers: 8'));
  return folder;
}

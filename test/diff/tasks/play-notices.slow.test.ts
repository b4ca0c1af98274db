/** What `diff` says of plays that gain or lose hosts. */
import { expect } from 'chai';
import { describeBothWays, type DiffEdit } from '../../support/diff/diff-edits.js';
import type { Files } from '../../support/repository.js';

const inventory = (tag: string): string =>
  `tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1, tags: [${tag}]}]\n`;
const site = (hosts: string): string => `- {name: Deploy, hosts: "${hosts}", roles: [app]}\n`;
const project = {
  'inventory.yaml': inventory('db'),
  'group_vars/web.yml': 'port: 80\nunread: 1\nsize: 1\n',
  'lab/inventory.yaml': inventory('db'),
  'lab/group_vars/web.yml': 'port: 80\n',
  'site.yml': site('web'),
  // A folder without any playbook would be a second inventory of the other folder's project.
  'idle.yml': '- {hosts: nobody}\n',
  'roles/app/defaults/main.yml': 'size: 2\nhome: /srv\n',
  'roles/app/templates/app.conf': '{{ port }} {{ size }} {{ home }}\n',
};

/** The exit code, and the lines of one section. */
async function compare(
  diff: DiffEdit,
  edit: Files,
  title: string,
  flags: readonly string[],
): Promise<string> {
  const { exitCode, stdout } = await diff(project, edit, flags);
  // Before it exits with 0, `diff` compares `lab` too, and the title then names the inventories.
  const heading = new RegExp(`^${title}(?: in .+)?\n`);
  const section = stdout.split('\n\n').find((text) => heading.test(text)) ?? '';
  return [exitCode, ...section.trimEnd().split('\n').slice(1)].join('\n');
}

describeBothWays('diff, about the hosts of plays', (diff) => {
  const deploy = 'the play "Deploy" (site.yml:1)';
  const rows: readonly (readonly [string, Files, string])[] = [
    ['a wider pattern', { 'site.yml': site('all') }, `+ ${deploy}  gains 1 host: db1`],
    [
      'a host in another group',
      { 'inventory.yaml': inventory('web') },
      `+ ${deploy}  gains 1 host: db1`,
    ],
    ['a removed playbook', { 'site.yml': undefined }, `- ${deploy}  removed; ran on 1 host: web1`],
    [
      'an added playbook',
      { 'db.yml': '- {hosts: db}\n' },
      '+ the play at db.yml:1  added, for 1 host: db1',
    ],
    [
      'a pattern that a run decides',
      { 'site.yml': site('web:{{ more }}') },
      `+ ${deploy}  may gain 1 host: db1`,
    ],
  ];
  for (const [title, edit, line] of rows)
    it(`reports ${title}`, async () => {
      expect(await compare(diff, edit, 'Plays', [])).to.include(`1\n${line}`);
    });

  it('says nothing of a renamed playbook, or of another pattern for the same hosts', async () => {
    const edit = { 'site.yml': undefined, 'main.yml': site('web') };
    expect(await compare(diff, edit, 'Plays', [])).to.equal('1');
    expect(await compare(diff, { 'site.yml': site('all:!db') }, 'Plays', [])).to.equal('0');
  });
});

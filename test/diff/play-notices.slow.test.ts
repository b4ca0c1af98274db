/** What `diff` says of plays that gain or lose hosts, and of variables that are no longer set. */
import { expect } from 'chai';
import { describeBothWays, type DiffEdit } from '../support/diff-edits.js';
import type { Files } from '../support/repository.js';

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

describeBothWays('diff, about the last definition of a variable', (diff) => {
  const title = 'Variables that are no longer set or read';
  it('reports one of the inventory that a play reads, although another inventory has it', async () => {
    expect(await compare(diff, { 'group_vars/web.yml': undefined }, title, [])).to.equal(
      '1\n- port  is read at roles/app/templates/app.conf:1:4, but no longer set anywhere  was at group_vars/web.yml:1:1',
    );
  });

  it('reports a default, without changing the exit code', async () => {
    expect(await compare(diff, { 'roles/app/defaults/main.yml': '{}\n' }, title, [])).to.equal(
      '0\n- home  is read at roles/app/templates/app.conf:1:26, but no longer set anywhere  was at roles/app/defaults/main.yml:2:1',
    );
  });

  it('says nothing if it has moved, or if its reader is gone too', async () => {
    const edit = { 'roles/app/defaults/main.yml': '{}\n' };
    expect(
      await compare(diff, { ...edit, 'roles/app/vars/main.yml': 'home: /\n' }, title, []),
    ).to.equal('0');
    expect(
      await compare(
        diff,
        { ...edit, 'roles/app/templates/app.conf': '{{ port }} {{ size }}\n' },
        title,
        [],
      ),
    ).to.equal('1');
  });
});

describeBothWays('diff, about the last reader of a variable', (diff) => {
  const title = 'Variables that are no longer set or read';
  const conf = 'roles/app/templates/app.conf';
  const withoutPort = { [conf]: '{{ size }} {{ home }}\n' };
  const notice = (words: string): string =>
    `1\n- port  is set at group_vars/web.yml:1:1, but ${words} read anywhere  was read at ${conf}:1:4`;

  it('reports one that the inventory still sets', async () => {
    expect(await compare(diff, withoutPort, title, [])).to.equal(notice('no longer'));
  });

  it('is not certain if a role is missing', async () => {
    const edit = { ...withoutPort, 'idle.yml': '- {hosts: nobody, roles: [absent]}\n' };
    expect(await compare(diff, edit, title, [])).to.equal(notice('may no longer be'));
  });

  it('shares a section with a lost definition', async () => {
    const edit = { ...withoutPort, 'roles/app/defaults/main.yml': 'size: 2\n' };
    const section = await compare(diff, edit, title, []);
    expect(section).to.include('- port').and.to.include('- home');
  });

  it('says nothing if the reader has moved, or if only a role sets it', async () => {
    const moved = { ...withoutPort, 'roles/app/templates/port.conf': '{{ port }}\n' };
    expect(await compare(diff, moved, title, [])).to.equal('1');
    expect(await compare(diff, { [conf]: '{{ port }} {{ size }}\n' }, title, [])).to.equal('1');
  });

  it('says nothing about a mere mention, or about a setting that Ansible reads', async () => {
    const files = {
      ...project,
      'group_vars/web.yml': 'port: 80\nansible_user: app\n',
      [conf]: '{{ ansible_user }} {{ limits.port }}\n',
    };
    const { stdout } = await diff(files, { [conf]: '\n' }, []);
    expect(stdout).to.include('app.conf').and.not.include(title);
  });
});

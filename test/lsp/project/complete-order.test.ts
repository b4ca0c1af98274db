import { expect } from 'chai';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { shop, tasks } from './shop.js';

describe('completion in a role', () => {
  const start = useProjectEditors();

  it('offers what a handler may have set, but not what a later task sets', async () => {
    const editor = await start({
      ...shop,
      'site.yml': `- hosts: web
  pre_tasks: [{command: id, notify: later}]
  roles: [nginx]
  tasks: [{set_fact: {by_later_task: 1}}]
  handlers: [{name: later, set_fact: {by_handler: 1}}]
`,
    });
    const items = await editor.complete(tasks, '- debug: {msg: "{{ |> }}"}\n');
    const labels = items.map(({ label }) => label).filter((label) => label.startsWith('by_'));
    expect(labels).to.deep.equal(['by_handler']);
  });
});

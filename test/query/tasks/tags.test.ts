import { expect } from 'chai';
import { complete } from '../../../src/cli/completion/complete.js';
import { listCalls } from '../../support/file-law/judge-tasks.js';
import { memorySystem } from '../../support/memory-system.js';
import { tagRows } from '../../support/analysis/tag-rows.js';

describe('tasks follows tags and limits:', () => {
  for (const { title, files, flags, calls } of tagRows)
    it(title, async () => {
      const system = memorySystem(
        Object.fromEntries(Object.entries(files).map(([path, text]) => [`/p/${path}`, text])),
        { cwd: '/p' },
      );
      for (const [host, expected] of Object.entries(calls)) {
        const words = (await listCalls(system, host, flags)).map(
          ({ module, args, status }) =>
            `${(args._raw_params ?? module) as string}${status === 'runs' ? '' : '?'}`,
        );
        expect(words.join(' '), host).to.equal(expected);
      }
    });
});

it('the shell completes the tags of tasks, and not those of hosts', () => {
  const system = memorySystem(
    {
      '/p/inventory.yaml': 'tags: {db: {}}\nhosts: [{name: h1, tags: [db]}]',
      '/p/site.yml': '- hosts: all\n  roles: [{role: a, tags: [deploy, dns]}]\n',
      '/p/roles/a/tasks/main.yml':
        '- ping:\n  tags:\n    - disk # doubt\n- debug: {}\n  tags: daily, web\n',
    },
    { cwd: '/p' },
  );
  expect(complete(system, ['inventory-script', 'tasks', 'h1', '-t', 'dns,d'], '')).to.equal(
    'nothing\ndns,daily\ndns,deploy\ndns,disk\n',
  );
});

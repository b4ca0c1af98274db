/** The laws of the text of `tasks`, for random loops: it fits the terminal, and leaves out nothing without a mark. */
import { expect } from 'chai';
import fc from 'fast-check';
import { withScreen } from '../../../src/cli/terminal/screen.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const word = (maxLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', 'c', '/'), minLength: 1, maxLength, size: 'max' });
const phrase = fc.array(word(12), { minLength: 1, maxLength: 8 }).map((words) => words.join(' '));
const value = fc.oneof(word(4), phrase, word(260));
const task = fc.record({
  name: phrase,
  owner: value,
  loop: fc.array(fc.record({ path: value, state: fc.constantFrom('absent', 'directory') }), {
    minLength: 1,
    maxLength: 24,
    size: 'max',
  }),
});

type Task = typeof task extends fc.Arbitrary<infer T> ? T : never;

async function print(
  { name, owner, loop }: Task,
  width: number | undefined,
  flags: readonly string[],
): Promise<string> {
  const file = { path: '{{ item.path }}', state: '{{ item.state }}', owner };
  const files = {
    '/fleet/inventory.yaml': 'hosts: [{name: web1}]\n',
    '/fleet/site.yml': `- hosts: web1\n  tasks:\n    - ${JSON.stringify({ name, file, loop })}\n`,
  };
  const system = withScreen(memorySystem(files, { cwd: '/fleet' }), () => width);
  return (await runCommandLine(system, ['tasks', 'web1', ...flags])).stdout;
}

describe('the layout of `tasks`', () => {
  const widths = fc.oneof(fc.constantFrom(80, 120), fc.integer({ min: 40, max: 200 }));

  it('exceeds the width only with a single word', async () => {
    await fc.assert(
      fc.asyncProperty(task, widths, async (given, width) => {
        const lines = (await print(given, width, [])).split('\n');
        expect(lines).to.include('site.yml');
        for (const line of lines.filter(({ length }) => length > width))
          expect(line).to.match(/^ *(?:· )?\S+$/);
      }),
      { numRuns: 60 },
    );
  });

  it('shows each argument of each item, or a mark in its place', async () => {
    const flags = fc.constantFrom([], ['-v']);
    await fc.assert(
      fc.asyncProperty(
        task,
        fc.option(widths, { nil: undefined }),
        flags,
        async (given, width, more) => {
          const text = (await print(given, width, more)).replaceAll(/\s+/g, ' ');
          const items = [
            ...new Map(given.loop.map((item) => [`${item.path}=${item.state}`, item])).values(),
          ];
          const shown = more.length > 0 ? items : items.slice(0, 20);
          expect(text).to.include(given.name);
          if (shown.length < items.length)
            expect(text).to.include(`… and ${items.length - 20} more item`);
          // In a pipe, a task whose items do not differ is cut as a whole.
          if (width === undefined && items.length === 1 && text.includes('… site.yml:3')) return;
          for (const { path, state } of shown)
            for (const argument of [`path=${path}`, `state=${state}`, `owner=${given.owner}`])
              expect(text).to.include(
                argument.length > 200 ? `${argument.slice(0, 199)}…` : argument,
              );
        },
      ),
      { numRuns: 60 },
    );
  });
});

/** The commands survive the largest inventories that they accept, and refuse larger ones. `HEAP=256` scales all sizes down. */
import { expect } from 'chai';
import { ranges, runWithHeap, shapes } from './support/large-inventories.js';
import { testRepository } from './support/repository.js';

const heap = Number(process.env['HEAP'] ?? 2048);
const scale = heap / 2048;

/** The figures of `docs/limits.md`. */
const rows = [
  { values: 14e6, hosts: Infinity, lines: ['--list', '--host first', 'validate', 'show'] },
  {
    values: 7e6,
    hosts: 300_000,
    lines: ['lint', 'diff', 'explain first', 'hosts', 'graph', 'tasks first'],
  },
  { values: 3e6, hosts: 300_000, lines: ['format --check', 'report --output report.html'] },
];

function project(inventory: string): string {
  const repository = testRepository({
    'inventory.yaml': inventory,
    'site.yml': '- {hosts: all, tasks: [{debug: {msg: "{{ http_port | default(1) }}"}}]}\n',
  });
  repository.write({ 'inventory.yaml': inventory.replace('http_port: 80', 'http_port: 81') });
  return repository.root;
}

for (const { values, hosts, lines } of rows)
  describe(`with a heap of ${heap} MiB, up to ${values * scale} values:`, function () {
    this.timeout(30 * 60_000);
    const largest: Record<string, (values: number) => string> = {
      ...shapes,
      'bare hosts': (count) => shapes['bare hosts'](Math.min(count, hosts * scale * 6.3)),
      ranges: (count) => ranges(Math.min(count / 2.02, hosts * scale - 1, 5e6)),
    };
    for (const [name, write] of Object.entries(largest))
      it(`${lines.join(', ')} handle ${name}`, () => {
        const folder = project(write(values * scale * 0.995));
        for (const line of lines) {
          const { status, stderr } = runWithHeap(heap, folder, line);
          // These two exit with 1 if they find a difference.
          const statuses = /^(?:diff|format)/.test(line) ? [0, 1] : [0];
          expect(status, `${line}: ${stderr.slice(0, 500)}`).to.be.oneOf(statuses);
          expect(stderr.includes('too-large'), line).to.equal(false);
        }
      });

    it(`${lines.join(', ')} refuse more`, () => {
      const folder = project(shapes['a long list'](values * scale * 1.03));
      for (const line of lines)
        expect(runWithHeap(heap, folder, line).stderr, line).to.include('[syntax/too-large]');
    });
  });

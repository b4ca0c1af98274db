/**
 * The lint findings for each fixture (`test/fixtures/lint/<case>`), on the command line and in the
 * editor. UPDATE_GOLDEN=1 rewrites the expectations.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { starterInventory } from '../../src/cli/init/starter.js';
import { adoptedFrom, findingsWithAdopted, lint } from '../../src/lint/lint.js';
import { lintOptionsFor } from '../../src/lint/neighbours.js';
import { inReadingOrder, validatePath } from '../../src/inventory/pipeline.js';
import { projectRoot } from '../support/ansible.js';
import { memorySystem } from '../support/memory-system.js';
import { expectGolden, fixtureFolder, systemIn, formatDiagnostics } from '../support/golden.js';

interface Request {
  readonly file?: string;
  readonly consumers?: readonly string[];
}

/** Every inventory of `examples/`. */
const examples = join(projectRoot, 'examples');
const inventories = readdirSync(examples, { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.yaml') && readFileSync(join(examples, name), 'utf8').startsWith('#!'),
);

const cases = readdirSync(fixtureFolder('lint'));

function requestOf(folder: string): Request {
  const path = join(folder, 'request.json');
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Request) : {};
}

describe('lint finds', () => {
  for (const name of cases) {
    it(name, () => {
      const folder = fixtureFolder('lint', name);
      const { file = 'inventory.yaml', consumers = [] } = requestOf(folder);
      const system = systemIn(folder);
      const resolution = validatePath(system, join(folder, file));
      const findings = lint(
        resolution,
        lintOptionsFor(
          system,
          resolution,
          consumers.map((consumer) => join(folder, consumer)),
        ),
      );
      const sortedFindings = inReadingOrder(resolution.loaded, [
        ...adoptedFrom(resolution),
        ...findings.map(({ diagnostic }) => diagnostic),
      ]);
      expectGolden(join(folder, 'expected.txt'), formatDiagnostics(sortedFindings), folder);
    });
  }
});

describe('lint finds nothing', () => {
  for (const name of inventories) {
    it(`in examples/${name}`, () => {
      const system = systemIn(projectRoot);
      const resolution = validatePath(system, join(examples, name));
      expect(
        formatDiagnostics(
          findingsWithAdopted(resolution, lintOptionsFor(system, resolution, [])).map(
            ({ diagnostic }) => diagnostic,
          ),
        ),
      ).to.equal('');
    });
  }

  it('in the inventory that `init` creates', () => {
    const system = memorySystem({ '/inventory.yaml': starterInventory });
    const resolution = validatePath(system, '/inventory.yaml');
    expect(resolution.valid).to.equal(true);
    expect(
      formatDiagnostics(
        findingsWithAdopted(resolution, lintOptionsFor(system, resolution, [])).map(
          ({ diagnostic }) => diagnostic,
        ),
      ),
    ).to.equal('');
  });
});

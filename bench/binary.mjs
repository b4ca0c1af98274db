/** The start-up of the standalone binary, which the wheel also contains, against that of the npm package. */
import { execFileSync } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';
import { nodeFor } from '../scripts/release/artefacts/binary.mjs';
import { root } from '../scripts/release/artefacts/common.mjs';
import { measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const rounds = 21;
const limit = 1.3;

/** Returns the section. Sets the exit code if the binary needs too much processor time. */
export async function measureBinary({ work, tool, env }) {
  const out = join(work, 'binary');
  const script = join(root, 'scripts/release/package.mjs');
  execFileSync(process.execPath, [script, 'binary', '--arch', process.arch, '--out', out]);
  const PATH = [dirname(await nodeFor(process.arch)), env.PATH].join(delimiter);
  const file = join(root, 'examples/inventory/richt.yaml');
  const rows = [
    ['`--list`', '--list', ''],
    ['`--list`, without any cache', '--list', '0'],
    ['`--list`, cached', '--list', '1'],
    ['`validate`', 'validate', ''],
  ].map(([title, argument, INVENTORY_SCRIPT_CACHE]) => {
    const [npm, binary] = measureInTurn(
      [tool, join(out, 'inventory-script')].map((program) => ({
        command: [program, file, argument],
        env: { ...env, PATH, INVENTORY_SCRIPT_CACHE },
      })),
      rounds,
    ).map(({ processorSeconds }) => processorSeconds * 1000);
    judge(`binary: ${title}`, binary / npm, limit);
    return [
      title,
      ...[npm, binary].map((time) => `${Math.round(time)} ms`),
      (binary / npm).toFixed(2),
    ];
  });
  return `## The binary and the wheel

Processor time of commands on \`examples/inventory/richt.yaml\`. The npm package runs on the version of Node.js that the
binary contains. Medians of ${rounds} rounds.

${table(['command', 'npm package', 'binary', 'ratio'], rows)}`;
}

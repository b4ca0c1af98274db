/** Tags that choose their hosts with `match`, compared with the same tags listing the same hosts. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cost, measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const patternCount = 100;
const maxRatio = 3;
/** The longest that four times as many hosts may take, not counting start-up. */
const maxGrowth = 4.6;

/** Each kind gives the pattern with a number, and whether it selects a host. */
const kinds = {
  tags: (number) => [
    `role${number % 10}:&site${Math.floor(number / 10)}:!canary`,
    ({ role, site, isCanary }) => role + 10 * site === number && !isCanary,
  ],
  globs: (number) => [
    `*-r${number % 10}.s${Math.floor(number / 10)}.*`,
    ({ role, site }) => role + 10 * site === number,
  ],
  'regular expressions': (number) => [
    `~node\\d+-r${number % 10}\\.s${Math.floor(number / 10)}\\.`,
    ({ role, site }) => role + 10 * site === number,
  ],
};

function describeHost(index) {
  const role = index % 10;
  const site = Math.floor(index / 10) % 10;
  return {
    name: `node${index}-r${role}.s${site}.example.org`,
    role,
    site,
    isCanary: index % 47 === 0,
  };
}

/** `field` is `match` or `hosts`. Both give the same groups. */
function generate(count, kind, field) {
  const hosts = Array.from({ length: count }, (_, index) => describeHost(index));
  const plainTags = Array.from({ length: 10 }, (_, index) => `  role${index}:\n  site${index}:`);
  const choosingTags = Array.from({ length: patternCount }, (_, number) => {
    const [pattern, selects] = kinds[kind](number);
    const value = field === 'match' ? pattern : hosts.filter(selects).map(({ name }) => name);
    return `  chosen${number}: {order: 10, ${field}: ${JSON.stringify(value)}, vars: {pool: ${number}}}`;
  });
  const entries = hosts.map(
    ({ name, role, site, isCanary }) =>
      `  - {name: ${name}, tags: [role${role}, site${site}${isCanary ? ', canary' : ''}]}`,
  );
  return ['tags:', '  canary:', ...plainTags, ...choosingTags, 'hosts:', ...entries, ''].join('\n');
}

/** The run fails if patterns take more than three times as long as lists, or grow faster than the hosts. */
export function measurePatterns({ work, tool, env }, rounds) {
  const listCommand = (count, kind, field) => {
    const file = join(work, `patterns-${count}-${field}.yaml`);
    writeFileSync(file, generate(count, kind, field));
    return { command: [tool, file, '--list'], env, expected: 'ungrouped' };
  };
  const rows = Object.keys(kinds).map((kind) => {
    const [empty, listed, matched, larger] = measureInTurn(
      [
        { command: [process.execPath, join(work, 'empty.cjs')], env },
        listCommand(10_000, kind, 'hosts'),
        listCommand(10_000, kind, 'match'),
        listCommand(40_000, kind, 'match'),
      ],
      rounds,
    );
    const ratio = matched.seconds / listed.seconds;
    const growth = (larger.seconds - empty.seconds) / (matched.seconds - empty.seconds);
    judge(`patterns: ${kind}`, ratio, maxRatio);
    judge(`patterns: growth with ${kind}`, growth, maxGrowth);
    return [kind, cost(listed), cost(matched), `${ratio.toFixed(2)}×`, `${growth.toFixed(2)}×`];
  });
  return `## Patterns on tags\n\n\`--list\` of 10,000 hosts with ${patternCount} tags that choose among them.\n\n${table(
    [
      'terms',
      '`hosts`',
      '`match`',
      `time (limit: ${maxRatio}×)`,
      `40,000 hosts (limit: ${maxGrowth}×)`,
    ],
    rows,
  )}`;
}

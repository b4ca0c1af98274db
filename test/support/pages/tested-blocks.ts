/** The blocks of the documentation that a `tested by` mark leaves to a test of their own. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export interface TestedBlock {
  /** The page and the heading above the block, as in `docs/install.md: With pip`. */
  readonly place: string;
  /** The file that the mark names. */
  readonly test: string;
  /** Undefined if no block follows the mark. */
  readonly text: string | undefined;
}

const root = fileURLToPath(new URL('../../..', import.meta.url));

const headingOrBlock =
  /^#+ (?<heading>.*)|^ *<!-- tested by: ?(?<test>.*?) -->(?:\s*```\w*\n(?<text>[^]*?)^ *```$)?|^ *```\w*\n[^]*?^ *```$/gm;

export function testedBlocksOf(page: string, markdown: string): TestedBlock[] {
  const blocks: TestedBlock[] = [];
  let place = page;
  for (const match of markdown.matchAll(headingOrBlock)) {
    const { heading, test, text } = match.groups ?? {};
    if (heading !== undefined) place = `${page}: ${heading}`;
    if (test !== undefined) blocks.push({ place, test, text });
  }
  return blocks;
}

export function listTestedBlocks(): TestedBlock[] {
  const manual = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`);
  return ['README.md', 'examples/README.md', ...manual].flatMap((page) =>
    testedBlocksOf(page, readFileSync(join(root, page), 'utf8')),
  );
}

/** The text of the block at `place` whose mark names the test with the URL `testUrl`. */
export function testedBlock(testUrl: string, place: string): string {
  const test = relative(root, fileURLToPath(testUrl));
  const block = listTestedBlocks().find((each) => each.place === place && each.test === test);
  if (block?.text === undefined) throw new Error(`${place} has no block that is tested by ${test}`);
  return block.text;
}

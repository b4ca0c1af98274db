/**
 * Makes the pictures of the README and the guides from our examples, and fails if those in `docs/images/` are out of date. Pixels
 * differ between machines, so the screenshot is compared by the text that it shows.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { findChromium } from '../scripts/tools/chromium.mjs';
import { runProgram } from '../src/cli/program.js';
import { withScreen } from '../src/cli/terminal/screen.js';
import { renderText } from '../src/base/diagnostics/render-text.js';
import { validatePath } from '../src/inventory/pipeline.js';
import { projectRoot, temporaryFolder, tool } from './support/ansible.js';
import { expectGolden, fixtureFolder, systemIn } from './support/golden.js';
import { terminalPicture } from './support/query/terminal-picture.js';

const example = join(projectRoot, 'examples/environments');
const images = join(projectRoot, 'docs/images');
const columns = 108;

describe('the pictures of the README (renew them with `npm run pictures`)', () => {
  it('show an error and an explanation as the program prints them', async () => {
    const folder = temporaryFolder('pictures');
    cpSync(example, folder, { recursive: true });
    const explain = 'explain -i production db.north.example.org postgres.max_connections';
    const explanation = await outputOf(folder, explain);
    const file = join(folder, 'production/inventory.yaml');
    // The mistake: `south` gets the order of `web`, and contradicts it in one variable.
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace(
        /order: 20\n.*site: south.*/,
        'order: 10\n    vars: {site: south, nginx: {workers: 4}}',
      ),
    );
    const { diagnostics } = validatePath(systemIn(folder), file);
    const error = renderText(diagnostics, {
      colour: true,
      excerpts: true,
      limit: 50,
      width: columns,
    });
    const transcript = `${prompt(explain)}${explanation}\n${prompt('validate production')}${error}`;
    expectGolden(join(images, 'terminal.svg'), terminalPicture(transcript, columns), folder);
  });

  it('show the tasks of the guide as a terminal does', async () => {
    const folder = fixtureFolder('pages', 'tasks');
    const command = 'tasks web1 --playbook site.yml --tags app';
    const transcript = prompt(command) + (await outputOf(folder, `${command} --color`));
    expectGolden(join(images, 'tasks.svg'), terminalPicture(transcript, columns), folder);
  });

  it('show the review of the guide in a terminal of 80 columns, and as a comment', async () => {
    const folder = temporaryFolder('pictures');
    cpSync(fixtureFolder('pages', 'review'), folder, { recursive: true });
    const setup = `git() { command git -c user.name=t -c user.email=t@example.org "$@"; }; . ./setup.sh`;
    execFileSync('sh', ['-ec', setup], { cwd: folder, stdio: 'ignore' });
    const command = 'diff HEAD~1 HEAD --tasks';
    const transcript = prompt(command) + (await outputOf(folder, `${command} --color`, 80));
    expectGolden(join(images, 'review.svg'), terminalPicture(transcript, 80), folder);
    const comment = (await outputOf(folder, `${command} --markdown`)).trimEnd().split('\n');
    const quoted = comment.map((line) => `> ${line}`.trimEnd()).join('\n');
    const guide = join(projectRoot, 'docs/guides/diff.md');
    const [before, , after] = readFileSync(guide, 'utf8').split(
      /(?<=<!-- review as a comment -->)|(?=<!-- end of the review -->)/,
    );
    expectGolden(guide, `${before}\n${quoted}\n\n${after}`, folder);
  });

  it('show the report as a browser does', async function () {
    const html = await outputOf(example, 'report production --output=-');
    const { command, env } = await findChromium();
    const browser = await chromium.launch({
      executablePath: command,
      env: { ...process.env, ...env },
      args: ['--no-sandbox'],
    });
    try {
      const page = await browser.newPage({
        viewport: { width: 1100, height: 536 },
        colorScheme: 'dark',
        locale: 'en-US',
      });
      await page.setContent(html);
      const text = await page.locator('main').innerText();
      expectGolden(fixtureFolder('readme', 'report.txt'), `${text}\n`, example);
      if (process.env.UPDATE_GOLDEN === '1')
        await page.screenshot({ path: join(images, 'report.png') });
    } finally {
      await browser.close();
    }
  });
});

function prompt(command: string): string {
  return `\u001b[32m$\u001b[39m \u001b[1minventory-script ${command}\u001b[22m\n`;
}

async function outputOf(folder: string, command: string, width = columns): Promise<string> {
  const system = withScreen(systemIn(folder), () => width);
  const { stdout } = await runProgram(system, command.split(' '), tool);
  return Array.from(stdout).join('');
}

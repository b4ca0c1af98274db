/** Links between pages lead to files and headings that exist. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect } from 'chai';
import { projectRoot } from './support/ansible.js';

const folders = [
  '.',
  'docs',
  'docs/guides',
  'docs/tutorials',
  'examples',
  'packages/jinja',
  'packages/report-page',
  'packages/vscode',
  'editors',
  'src',
];
const pages = folders.flatMap((folder) =>
  readdirSync(join(projectRoot, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(folder, name)),
);

describe('links', () => {
  for (const page of pages) {
    it(`in ${page} lead to files and headings that exist`, () => {
      const broken = linksIn(page).filter((link) => !leadsSomewhere(page, link));
      expect(broken).to.deep.equal([]);
    });
  }
});

/** Targets of the links to files of the repository, such as `diff.md#the-two-sides`. */
function linksIn(page: string): readonly string[] {
  const text = withoutCode(readFileSync(join(projectRoot, page), 'utf8'));
  return Array.from(text.matchAll(/\]\(([^)\s]+)\)/g), ([, target = '']) => target).filter(
    (target) => !/^[a-z]+:/.test(target),
  );
}

function leadsSomewhere(page: string, link: string): boolean {
  const [file = '', heading] = link.split('#');
  const target = file === '' ? page : relative('.', join(dirname(page), file));
  const path = join(projectRoot, target);
  if (!existsSync(path)) return false;
  if (heading === undefined) return true;
  return statSync(path).isFile() && headingsIn(path).includes(heading);
}

/** Returns the anchors that GitHub generates for the headings of a page. */
function headingsIn(path: string): readonly string[] {
  const text = withoutCode(readFileSync(path, 'utf8'));
  return Array.from(text.matchAll(/^#+ (.+)$/gm), ([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function withoutCode(text: string): string {
  return text.replace(/^```[^]*?^```$/gm, '');
}

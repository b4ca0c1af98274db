/**
 * Checks the wording that users and maintainers read. A phrase from `glossary` fails the test,
 * which suggests a replacement. This covers pages (without transcripts), examples, and strings in
 * the sources: messages, help and documentation tables.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import ts from 'typescript';
import { projectRoot } from './support/ansible.js';

/** Files and folders that are checked. */
const checked = [
  'README.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'docs',
  'examples',
  'packages/jinja/README.md',
  'packages/report-page/README.md',
  'packages/vscode/README.md',
  'packages/vscode/src',
  'editors',
  'src',
];

const glossary: readonly (readonly [phrase: RegExp, better: string])[] = [
  [
    /(?<!\bthere )\b(?:is|are) no (?!longer\b|more\b|less\b)[a-z]+/i,
    'is not a …, does not have a …',
  ],
  [/(?<!\bthere )\b(?:is|are) none\b/i, 'is not one'],
  [/\bmust be .*, and (?:is|has)\b/i, 'expected …, got …'],
  [/\bmeant as text\b/i, 'is text'],
  [/\b(?:keeps?|kept) away\b/i, 'disables, excludes'],
  [/\bfalls? together\b/i, 'become identical'],
  [/\bbeyond (?:reason|measure)\b/i, 'too large, too many'],
  [/\bin clear\b/i, 'unencrypted'],
  [/\bin a circle\b/i, 'in a cycle, each other'],
  [/\b(?:nobody|somebody|whoever)\b/i, 'the process, another user, no play, users who'],
  [/\bmend(?:s|ed|ing)?\b/i, 'fix'],
  [/\b(?:tells|told)\b/i, 'reports, prints, shows'],
  [/\botherwise than\b/i, 'differently from'],
  [/\bwhat can go\b/i, 'unused, redundant'],
  [/\b(?:at its head|go(?:es)? first)\b/i, 'at the start, before'],
  [/\b(?:is|are|be) left (?:out|alone)\b/i, 'is omitted, is skipped, stays unchanged'],
  [/\b(?:takes?|taken|taking) (?:out|away)\b/i, 'remove'],
  [/\berrs\b/i, 'fails'],
  [/\banew\b/i, 'again'],
  [/\bas ever\b/i, 'as before, as usual'],
  [/\bat work\b/i, 'running'],
  [/\ball is well\b/i, 'success, no problems'],
  [/\bgrave(?:r|st)?\b/i, 'severe, severity'],
  [/\bstands? (?:at|behind|below|beside|there|where)\b/i, 'is, is written'],
  [/\bof ours\b/i, 'our'],
  [/\bbe had\b/i, 'is available'],
  [/\bwithout a word\b/i, 'without output, silently'],
  [/\bgoes? unread\b/i, 'is not read, is ignored'],
  [/\bthere is no [a-z]+ \\?`/i, 'unknown … `x`, … `x` does not exist'],
  [/\b(?:is|are) not there\b/i, 'does not exist, is missing'],
  [/\bholds? (?:no|neither|both)\b/i, 'contains, does not contain, is not a valid …'],
  [/\b(?:leaves?|leaving|left) out\b/i, 'omit, skip, remove'],
  [/, and (?:is|are|has|does) not\b/i, ', but is not'],
  [/\bsays? of\b/i, 'reports for'],
  [/\bexists already\b/i, 'already exists'],
  [/\bmeanwhile\b/i, 'in the meantime'],
  [/\bnothing (?:more )?to (?:say|tell)\b/i, 'no findings, no output'],
  [/\bwrong usage\b/i, 'incorrect usage'],
];

describe('the wording', () => {
  it('follows the glossary', () => {
    const files = checked.flatMap(filesIn);
    expect(files.length).to.be.greaterThan(30);
    expect(files.flatMap((file) => faultsIn(file, read(file))).join('\n')).to.equal('');
  });

  it('is checked in pages and string literals, but not in transcripts or code', () => {
    const page = 'A tag is no group.\n\n```\nThis is no page.\n```\n\n```yaml\n# in clear\n```\n';
    expect(faultsIn('a.md', page)).to.deep.equal([
      'a.md:1: "is no group" → is not a …, does not have a …',
      'a.md:8: "in clear" → unencrypted',
    ]);
    const source = "// nobody\nimport 'told';\nconst told = `${told} is\n mended`;\n";
    expect(faultsIn('a.ts', source)).to.deep.equal(['a.ts:4: "mended" → fix']);
  });
});

function filesIn(path: string): readonly string[] {
  if (!statSync(join(projectRoot, path)).isDirectory()) return [path];
  return readdirSync(join(projectRoot, path), { recursive: true, encoding: 'utf8' })
    .map((name) => `${path}/${name}`)
    .filter((name) => /(?<!\.generated)\.(?:md|ya?ml|cfg|tsx?)$/.test(name))
    .filter((name) => !name.includes('/made/'));
}

function read(file: string): string {
  return readFileSync(join(projectRoot, file), 'utf8');
}

/** Blanks out everything except prose, preserving positions. */
function proseOf(file: string, content: string): string {
  if (file.endsWith('.md')) return content.replace(/^```\n[^]*?^```$/gm, blank);
  if (/\.tsx?$/.test(file)) return textsOf(content);
  return content.replace(/\{\{[^]*?\}\}/g, blank);
}

/** `file:line: "phrase" → better words`, for each line and phrase. */
function faultsIn(file: string, content: string): readonly string[] {
  return proseOf(file, content)
    .split('\n')
    .flatMap((line, index) =>
      glossary.flatMap(([phrase, better]) => {
        const [match] = phrase.exec(line) ?? [];
        return match === undefined ? [] : [`${file}:${index + 1}: "${match}" → ${better}`];
      }),
    );
}

/** Spaces in place of all characters but line breaks, so that lines keep their numbers. */
function blank(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

/**
 * Blanks out everything except string literals, template text and JSX text, preserving positions.
 */
function textsOf(source: string): string {
  let texts = '';
  const keep = (start: number, end: number): void => {
    texts += blank(source.slice(texts.length, start)) + source.slice(start, end);
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return;
    const isText =
      ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) || ts.isJsxText(node);
    if (isText) keep(node.getStart(), node.end);
    else ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('source.tsx', source, ts.ScriptTarget.Latest, true));
  return texts;
}

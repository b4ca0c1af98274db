/** The editor shows the same findings as `lint`, quick fixes match `--fix`, and stale findings disappear. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Diagnostic } from '../../src/base/diagnostics/diagnostic.js';
import { isLintCode } from '../../src/base/diagnostics/lint-codes.js';
import { lintOptionsFor } from '../../src/lint/neighbours.js';
import { findingsWithAdopted } from '../../src/lint/lint.js';
import { complete } from '../../src/lsp/complete/complete.js';
import type { QuickFix } from '../../src/lsp/actions/edits.js';
import { removalsFor, ignoreFixesFor } from '../../src/lsp/actions/lint-fixes.js';
import { createSession, type Session } from '../../src/lsp/session/session.js';
import { validatePath } from '../../src/inventory/pipeline.js';
import { edited } from '../../src/base/source/edits.js';
import { fixtureFolder, systemIn, formatDiagnostics } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';

const path = '/inventory.yaml';

/** Waits for lint to finish, and returns the diagnostics of each file. */
function linted(
  session: Session,
  reported = new Map<string, readonly Diagnostic[]>(),
): Map<string, readonly Diagnostic[]> {
  for (const [file, diagnostics] of session.update()) reported.set(file, diagnostics);
  const steps = session.lint();
  while (steps.next().done !== true);
  for (const [file, diagnostics] of session.update()) reported.set(file, diagnostics);
  return reported;
}

function opened(text: string): Session {
  const session = createSession(memorySystem({ [path]: text }));
  session.put(path, text);
  return session;
}

const applied = (before: string, { edits }: QuickFix): string =>
  edited(
    before,
    edits.map(({ span, text }) => ({ ...span, text })),
  );

const codesIn = (reported: ReadonlyMap<string, readonly Diagnostic[]>): string[] =>
  (reported.get(path) ?? []).map(
    ({ code, span }) => `${code} ${span.source.text.slice(span.start, span.end)}`,
  );

describe('the editor reports the same as lint', () => {
  for (const name of readdirSync(fixtureFolder('lint'))) {
    const folder = fixtureFolder('lint', name);
    const request = join(folder, 'request.json');
    const { file = 'inventory.yaml', consumers = [] } = existsSync(request)
      ? (JSON.parse(readFileSync(request, 'utf8')) as { file?: string; consumers?: string[] })
      : {};
    if (consumers.length > 0) continue;
    it(name, () => {
      const system = systemIn(folder);
      const entry = join(folder, file);
      const resolution = validatePath(system, entry);
      const expected = findingsWithAdopted(resolution, lintOptionsFor(system, resolution, [])).map(
        ({ diagnostic }) => diagnostic,
      );
      const session = createSession(system, { folders: [folder] });
      session.put(entry, readFileSync(entry, 'utf8'));
      const reported = [...linted(session).values()]
        .flat()
        .filter(({ code, severity }) => severity === 'error' || isLintCode(code));
      expect(reported.map((each) => formatDiagnostics([each])).sort()).to.deep.equal(
        expected.map((each) => formatDiagnostics([each])).sort(),
      );
      expect(expected).to.not.deep.equal([]);
    });
  }
});

describe('lint in the editor', () => {
  const text = 'hosts: [{name: gena, tags: [home]}]\ntags:\n  home: {}\n  net: {}\nvars: {}\n';

  it('reports nothing before it has run, and then only changes', () => {
    const session = opened(text);
    expect(codesIn(session.update())).to.deep.equal([]);
    expect(codesIn(linted(session))).to.deep.equal([
      'lint/unused-tag net',
      'lint/empty-section vars',
    ]);
    expect([...linted(session)]).to.deep.equal([]);
  });

  it('moves findings with their text, and drops those in edited text, until it runs again', () => {
    const session = opened(text);
    linted(session);
    session.put(path, text.replace('  net', '  # more\n  net'));
    expect(codesIn(session.update())).to.deep.equal([
      'lint/unused-tag net',
      'lint/empty-section vars',
    ]);
    session.put(path, text.replace('  net: {}', '  nets: {}'));
    expect(codesIn(session.update())).to.deep.equal(['lint/empty-section vars']);
    expect(codesIn(linted(session))).to.deep.equal([
      'lint/unused-tag nets',
      'lint/empty-section vars',
    ]);
  });

  it('keeps the previous findings while the document has errors', () => {
    const session = opened(text);
    linted(session);
    session.put(path, text.replace('tags: [home]', 'tags: [hom]'));
    expect(codesIn(linted(session))).to.deep.equal([
      'check/unknown-tag hom',
      'lint/unused-tag net',
      'lint/empty-section vars',
    ]);
  });

  it('reports nothing from an abandoned run', () => {
    const session = opened(text);
    session.update();
    const steps = session.lint();
    steps.next();
    session.put(path, `${text}# more\n`);
    const [analysis] = session.analyses();
    expect(analysis && session.findings(analysis)).to.deep.equal([]);
    expect(codesIn(linted(session))).to.deep.equal([
      'lint/unused-tag net',
      'lint/empty-section vars',
    ]);
  });

  it('runs again when a neighbouring file is opened', () => {
    const files = {
      [path]: 'include: [tags.yaml]\nhosts: [{name: gena}]\n',
      '/tags.yaml': 'tags: {net: {}}\n',
      '/staging.yaml': 'plugin: inventory-script\ninclude: [tags.yaml]\nhosts: [{name: lanst}]\n',
    };
    const session = createSession(memorySystem(files));
    session.put(path, files[path]);
    expect(
      [...linted(session)].flatMap(([file, diagnostics]) =>
        diagnostics.map(({ code }) => `${file} ${code}`),
      ),
    ).to.deep.equal(['/tags.yaml lint/unused-tag']);
    session.put('/staging.yaml', files['/staging.yaml'].replace('lanst', 'lanst, tags: [net]'));
    expect(
      [...linted(session)].flatMap(([file, diagnostics]) =>
        diagnostics.map(({ code }) => `${file} ${code}`),
      ),
    ).to.deep.equal([]);
  });

  /** [a finding, the titles of its fixes, the text after each] */
  const rows: readonly (readonly [string, string, readonly (readonly [string, string])[]])[] = [
    [
      'lint/unused-tag',
      text,
      [
        ['Remove the tag `net`', text.replace('  net: {}\n', '')],
        [
          'Ignore `lint/unused-tag` here',
          text.replace('  net', '  # inventory-script: ignore lint/unused-tag\n  net'),
        ],
      ],
    ],
    [
      'lint/empty-section',
      text,
      [
        ['Remove `vars`', text.replace('vars: {}\n', '')],
        [
          'Ignore `lint/empty-section` here',
          text.replace('vars', '# inventory-script: ignore lint/empty-section\nvars'),
        ],
      ],
    ],
    [
      'resolve/marker-no-effect',
      'hosts: [{name: gena}]\nvars:\n  a: !append [1]\n',
      [
        ['Remove `!append`', 'hosts: [{name: gena}]\nvars:\n  a: [1]\n'],
        [
          'Ignore `resolve/marker-no-effect` here',
          'hosts: [{name: gena}]\nvars:\n  # inventory-script: ignore resolve/marker-no-effect\n  a: !append [1]\n',
        ],
      ],
    ],
    [
      'lint/unused-ignore',
      'hosts: [] # inventory-script: ignore lint/unused-tag\n',
      [['Remove the comment', 'hosts: []\n']],
    ],
    [
      'lint/same-address',
      'hosts:\n  - {name: gena, vars: {ansible_host: 192.0.2.7}}\n  - {name: lanst, vars: {ansible_host: 192.0.2.7}}\n',
      [
        [
          'Ignore `lint/same-address` here',
          'hosts:\n  - {name: gena, vars: {ansible_host: 192.0.2.7}}\n  # inventory-script: ignore lint/same-address\n  - {name: lanst, vars: {ansible_host: 192.0.2.7}}\n',
        ],
      ],
    ],
  ];
  for (const [code, before, fixes] of rows) {
    it(`fixes ${code}`, () => {
      const session = opened(before);
      const finding = (linted(session).get(path) ?? []).find((each) => each.code === code);
      const [analysis] = session.analyses();
      if (finding === undefined || analysis === undefined) throw new Error('nothing found');
      const offered = [
        ...removalsFor(finding, analysis, session.findings(analysis)),
        ...ignoreFixesFor(finding),
      ];
      expect(offered.map((each) => [each.title, applied(before, each)])).to.deep.equal(fixes);
      const silenced = offered.find(({ title }) => title.startsWith('Ignore'));
      if (silenced !== undefined)
        expect(
          codesIn(linted(opened(applied(before, silenced)))).filter((candidate) =>
            candidate.startsWith(code),
          ),
        ).to.deep.equal([]);
    });
  }
});

describe('completion below `ansible.lint`', () => {
  const offered = (text: string): string[] => {
    const session = opened(text.replace('|>', ''));
    session.update();
    const [located] = session.locateCached(path);
    if (located === undefined) throw new Error('no inventory');
    return complete(
      { system: memorySystem({}), located, analyses: session.analyses() },
      text.replace('|>', ''),
      text.indexOf('|>'),
    ).map((each) => each.label);
  };
  it('offers codes that are not listed yet, and their levels', () => {
    const labels = offered('hosts: []\nansible:\n  lint:\n    lint/unused-tag: off\n    |>\n');
    expect(labels)
      .to.include.members(['lint/same-address', 'check/similar-variable'])
      .and.not.include.members(['lint/unused-tag']);
    expect(labels).to.not.include('check/unknown-tag');
    expect(offered('hosts: []\nansible:\n  lint:\n    lint/unused-tag: |>\n')).to.include.members([
      'off',
      'hint',
      'warning',
      'error',
    ]);
  });
});

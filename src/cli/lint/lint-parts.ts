/**
 * `lint` for playbooks, roles and collections: it checks the project around them, and shows the
 * findings in their files.
 * Loads late: `lint` of an inventory does not need it.
 */
import { join } from 'node:path';
import { openFiles, type Files } from '../../ansible/files/files.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { counted } from '../../base/text/counted.js';
import type { ProjectPart } from '../../ansible/environments/project-parts.js';
import { lintLoneRoles, lintWithoutHosts } from '../../lint/lint-project.js';
import type { PlaybookChoice } from '../../lint/plays/open-project.js';
import type { CheckReport } from '../terminal/check-result.js';
import { applyStrict, distinctFindings, summarize } from './lint-report.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { readSource } from '../../inventory/load/read-source.js';

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta'];

interface Settings extends PlaybookChoice {
  readonly strict: boolean;
}

/** `ofProject` are the findings of the project's inventories, without `--strict`; undefined if it has none. */
export function reportOnParts(
  system: System,
  parts: readonly ProjectPart[],
  ofProject: readonly Diagnostic[] | undefined,
  settings: Settings,
): CheckReport {
  const files = openFiles(system);
  // Similar findings of several files are folded into one, which has the others as related places.
  const isIn = ({ path }: ProjectPart, { span, related }: Diagnostic): boolean =>
    [span, ...related.map((other) => other.span)].some(
      ({ source }) => source.path !== '' && isWithin(path, system.realPath(source.path)),
    );
  const isShown = (finding: Diagnostic): boolean => parts.some((part) => isIn(part, finding));
  const all = ofProject ?? lintWithoutHosts(files, runFolder(system), settings);
  const roles = [...new Set(parts.flatMap((part) => part.roles))];
  const broken = parts.flatMap((part) => findSyntaxErrors(files, part));
  const brokenPaths = new Set(broken.map(({ span }) => system.realPath(span.source.path)));
  const isRepeated = ({ code, span }: Diagnostic): boolean =>
    code === 'lint/broken-file' && brokenPaths.has(system.realPath(span.source.path));
  const inParts = distinctFindings(
    [
      ...broken,
      ...all.filter(({ code }) => code !== 'lint/broken-playbook'),
      ...lintLoneRoles(files, roles, settings),
    ].filter((finding) => isShown(finding) && !isRepeated(finding)),
  );
  const shown = applyStrict(inParts, settings.strict);
  // These have kept the rules from seeing everything.
  const obstacles = all.filter(
    (each) => !isShown(each) && each.severity === 'error' && !each.code.startsWith('lint/'),
  );
  const lines = parts.map((part) => {
    const own = shown.filter((finding) => isIn(part, finding));
    const name = part.path === system.cwd ? '.' : displayName(system, part.path);
    return `${name}: ${own.length === 0 && obstacles.length > 0 ? 'not checked whole' : summarize(true, own)}`;
  });
  return {
    diagnostics: [...obstacles, ...shown],
    lines: [
      ...lines,
      ...(obstacles.length > 0 ? [`${counted(obstacles.length, 'error')} in other files`] : []),
      ...(ofProject ? [] : ['there is no inventory, so the rules that need hosts did not run']),
    ],
  };
}

/** In a whole project, a file that no play loads is no error if it cannot be parsed. A file that the user has named must not pass. */
function findSyntaxErrors(
  files: Files,
  { path, isPlaybook, roles }: ProjectPart,
): readonly Diagnostic[] {
  const folders = roles.flatMap((role) => yamlFolders.map((name) => join(role, name)));
  const inRoles = files.walk(folders.filter((folder) => files.system.kindOf(folder) === 'folder'));
  const paths = inRoles.files.filter((file) => /\.ya?ml$/.test(file) && isWithin(path, file));
  return (isPlaybook ? [path] : paths).flatMap((file) => {
    const read = files.read(file);
    if (!read.ok) return readSource(files.system, file).diagnostics;
    const parsed = isVaultText(read.value.text) ? undefined : files.parse(read.value);
    return parsed?.ok === false ? parsed.error : [];
  });
}

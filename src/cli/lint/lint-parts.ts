/**
 * `lint` for playbooks, roles and collections: it checks the project around them, and shows the
 * findings in their files.
 * Loads late: `lint` of an inventory does not need it.
 */
import { openFiles } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { counted } from '../../base/text/counted.js';
import type { ProjectPart } from '../../tools/discover/project-parts.js';
import { lintLoneRoles, lintWithoutHosts } from '../../tools/lint/lint-project.js';
import type { PlaybookChoice } from '../../tools/lint/plays/open-project.js';
import type { CheckReport } from '../terminal/check-result.js';
import { applyStrict, summarize } from './lint-report.js';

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
  const isIn = ({ path }: ProjectPart, { span }: Diagnostic): boolean =>
    span.source.path !== '' && isWithin(path, system.realPath(span.source.path));
  const isShown = (finding: Diagnostic): boolean => parts.some((part) => isIn(part, finding));
  const all = ofProject ?? lintWithoutHosts(files, runFolder(system), settings);
  const roles = [...new Set(parts.flatMap((part) => part.roles))];
  const inParts = distinct([...all, ...lintLoneRoles(files, roles, settings)].filter(isShown));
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

function distinct(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  const identify = ({ code, span, message }: Diagnostic): string =>
    [code, span.source.path, span.start, message].join('\n');
  return [...groupedBy(findings, identify).values()].map(([first]) => first);
}

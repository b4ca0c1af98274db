/**
 * Finds the tasks and templates that still name a host which the typed inventory has disabled. Ansible does not get
 * such a host, so `hostvars['NAME']` is undefined. `delegate_to: NAME` still runs, but without the host's address, user
 * or jump host.
 */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { findLinesIn } from '../../analysis/vars-use/project-text.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt, type Span } from '../../base/source/source.js';
import { isDisabled, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import { publicText } from '../../inventory/resolve/connection-settings.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listVariables } from './inventory-variables.js';
import { foldRepeats } from './shape-findings.js';
import { oncePerKey } from '../../base/data/memo.js';

/** `delegate_to: db1`, or `delegate_to: "{{ primary }}"` with the name of a variable. */
const delegation =
  /\bdelegate_to: +["']?(?:\{\{ *(?<variable>\w+) *\}\}|(?<host>[^\s"',{}]+))["']?(?= *(?:$|[,}#]))/g;

/** `hostvars['db1']`, `hostvars.get("db1")`, `hostvars.db1`, or `hostvars[primary]` with the name of a variable. */
const lookUp =
  /\bhostvars(?:(?:\[|\.get\() *\\?["']+(?<host>[^\s"'\\]+)["'\\]+ *[\]),]|\.(?<word>\w+)|\[ *(?<variable>\w+) *\])/g;

export function findDisabledTargets(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { inventory } = hosts.resolved;
  const disabled = new Map(inventory.hosts.filter(isDisabled).map((host) => [host.name, host]));
  if (disabled.size === 0) return [];
  const listValues = oncePerKey((variable) =>
    [
      ...listVariables(files, hosts).flatMap(({ name, entry }) =>
        name === variable ? entry.value : [],
      ),
      ...findDefinitions(files.project, variable).definitions.flatMap(({ value }) => value ?? []),
    ].map(publicText),
  );
  const listTargets = ({ variable, host, word }: Partial<Record<string, string>> = {}): Host[] => {
    const names = variable === undefined ? [host ?? word] : listValues(variable);
    return [...new Set(names)].flatMap((name) => disabled.get(name ?? '') ?? []);
  };
  return listLines(files).flatMap((line) =>
    [delegation, lookUp].flatMap((pattern) =>
      [...textAt(line).matchAll(pattern)].flatMap(({ 0: text, index, groups }) => {
        const start = line.start + index;
        const span = { source: line.source, start, end: start + text.length };
        return listTargets(groups).map((host) => report(span, host, pattern === delegation));
      }),
    ),
  );
}

/** The lines of the project, and those of the inventory, which may lie outside it. */
function listLines({ use, sources }: LintedFiles): readonly Span[] {
  const pattern = /delegate_to|hostvars/;
  const paths = new Set(sources.map(({ path }) => path));
  return [
    ...use.text.findLines(pattern).filter(({ source }) => !paths.has(source.path)),
    ...sources.flatMap((source) => findLinesIn(source, pattern)),
  ];
}

function report(span: Span, host: Host, isDelegation: boolean): Foldable {
  const message = isDelegation
    ? `this task is delegated to \`${host.name}\`, which is disabled: Ansible still runs it there, but without that host's address, user and jump host`
    : `\`${host.name}\` is disabled, so Ansible has no \`hostvars\` for it`;
  const finding = diagnostic('lint/disabled-host', span, message, {
    related: [locateDisabling(host)],
    help: 'name another host; or enable it, and keep it out of plays with a tag and a pattern such as `web:!maintenance`',
  });
  return foldRepeats(finding, { key: `${host.name} ${String(isDelegation)}`, name: host.name });
}

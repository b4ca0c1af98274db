/**
 * Collects everything that the HTML report shows as compact data. Input: the resolved inventory, as far as it could be
 * resolved, and the diagnostics. Output: plain JSON without secrets, which does not depend on machine or time.
 */
import { isAbsolute, basename, dirname } from 'node:path';
import { hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { excerptOf } from '../../base/diagnostics/excerpt.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { byCodePoint } from '../../base/data/order.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Document } from '../../formats/yaml/node.js';
import type { ExportOrigin } from '../../inventory/upstream/export-origins.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { UpstreamStates } from '../../inventory/upstream/resolve-reference.js';
import { exportOriginText, type OriginsAt } from '../explain/explain-text.js';
import { collectGroupVars, pageServices, pageTags, settingsOf } from './page-definitions.js';
import { pageExports, pageState, pageUpstreams, type AppliedState } from './page-exchange.js';
import { pageCarriers } from './page-carriers.js';
import { pageDisabledHosts, pageHosts, type FindResult } from './page-hosts.js';
import { openLedger, type Ledger } from './page-ledger.js';
import { redactForPage } from './page-secrets.js';
import { pageUnread } from './page-unread.js';
import type { PageData, PageDiagnostic, PageState } from '@inventory-script/report-page/shape';

/** The input for one inventory's report. */
export interface ReportInput {
  readonly tool: string;
  /** The name of the inventory in messages. */
  readonly name: string;
  readonly resolved: ResolvedInventory;
  /** Without it, templates are shown as they are written. */
  readonly findResult?: FindResult;
  readonly documents: readonly Document[];
  /** The states of upstreams that were read. */
  readonly states: UpstreamStates | undefined;
  /** Returns the upstream origins of the references in a scalar. */
  readonly originsAt: OriginsAt | undefined;
  readonly exports: readonly OwnExport[];
  readonly ownState: AppliedState | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** Whether `diagnostics` are the findings of `lint`. The page then lists hints too. */
  readonly isLinted?: boolean;
  /** The displayed name of a file. */
  readonly nameOf: (path: string) => string;
}

/** The maximum number of diagnostics; the rest are only counted. */
const maxDiagnostics = 1000;
const excerptWidth = 120;

export function pageData({
  tool,
  name,
  resolved,
  findResult,
  documents,
  states,
  originsAt = () => [],
  exports,
  ownState,
  diagnostics,
  isLinted = false,
  nameOf,
}: ReportInput): PageData {
  const ledger = openLedger((span) =>
    originsAt(span).map((origin) => exportOriginText(withNamedState(origin, nameOf))),
  );
  const { inventory } = resolved;
  const groupVars = collectGroupVars(resolved);
  const context = { ledger, documents, nameOf, groupVars };
  const { kinds, hosts } = pageHosts(resolved, ledger, findResult);
  const isValid = isLinted || !hasErrors(diagnostics);
  const sources = [...inventory.secretSources.values()].sort((a, b) => byCodePoint(a.name, b.name));
  const rest = {
    kinds,
    hosts,
    ...pageDisabledHosts(resolved, ledger),
    ...pageUnread(resolved),
    carriers: isValid ? pageCarriers(resolved) : [],
    tags: pageTags(inventory, context),
    services: pageServices(inventory, context),
    ...(resolved.ordinaryGroups && { isOrdinary: true }),
    everywhere: [...inventory.vars, ...(groupVars.get('all') ?? [])].flatMap((vars) =>
      settingsOf(vars, ledger),
    ),
    ...(inventory.defaults.length > 0 && {
      defaults: inventory.defaults.flatMap((map) => settingsOf(map, ledger)),
    }),
    secretSources: sources.map((source) => ({
      name: source.name,
      location: ledger.location(source),
    })),
    upstreams: pageUpstreams(resolved, states, ledger, nameOf),
    exports: pageExports(exports, ownState, ledger),
    state: ownState === undefined ? null : pageOwnState(ownState, nameOf),
    ...pageProblems(redactForPage(diagnostics, documents), isLinted, ledger),
  };
  // Most projects call it `hosts`.
  const title = /^hosts(?:\.\w+)?$/.test(name)
    ? `${basename(dirname(inventory.path))}/${name}`
    : name;
  return { tool, redacted, name: escapeControls(title), ...ledger.listTables(), ...rest };
}

/** Replaces the absolute path of a state file with its display name. */
function withNamedState(origin: ExportOrigin, nameOf: ReportInput['nameOf']): ExportOrigin {
  const { state } = origin;
  if (state === undefined || !isAbsolute(state.location)) return origin;
  return { ...origin, state: { ...state, location: nameOf(state.location) } };
}

function pageOwnState(
  { read, isOutdated }: AppliedState,
  nameOf: ReportInput['nameOf'],
): PageState {
  const state = pageState(read, nameOf);
  return state.kind === 'present' && isOutdated ? { ...state, isOutdated } : state;
}

function pageProblems(
  diagnostics: readonly Diagnostic[],
  isLinted: boolean,
  ledger: Ledger,
): Pick<PageData, 'errors' | 'warnings' | 'hints' | 'diagnostics'> {
  const select = (wanted: Diagnostic['severity']): readonly Diagnostic[] =>
    diagnostics.filter(({ severity }) => severity === wanted);
  const errors = select('error');
  const warnings = select('warning');
  const hints = isLinted ? select('hint') : [];
  return {
    errors: errors.length,
    warnings: warnings.length,
    ...(isLinted && { hints: hints.length }),
    diagnostics: [...errors, ...warnings, ...hints]
      .slice(0, maxDiagnostics)
      .map((diagnostic) => pageDiagnostic(diagnostic, ledger)),
  };
}

function pageDiagnostic(
  { severity, code, message, help, span, related }: Diagnostic,
  ledger: Ledger,
): PageDiagnostic {
  return {
    severity,
    code,
    message: escapeControls(message),
    ...(help === undefined ? {} : { help: escapeControls(help) }),
    location: ledger.location(span),
    excerpt: excerptOf(span, excerptWidth).map((line) => [
      line.number,
      line.text,
      line.markStart,
      line.markWidth,
    ]),
    related: related.map((note) => [escapeControls(note.message), ledger.location(note.span)]),
  };
}

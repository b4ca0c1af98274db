/** Collects warnings that many hosts may share, and reports each once with the names of its hosts. */
import { memo } from '../../base/data/memo.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Host } from '../model/inventory.js';
import type { Span } from '../../base/source/source.js';
import { createHostTally, type DescribeHosts, type HostTally } from './host-list.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';

export interface HostWarning {
  readonly code: Code;
  readonly span: Span;
  /** `hosts` is a phrase such as "hosts `a` and `b`". */
  readonly message: (hosts: string) => string;
  /** Only the places of the first host are shown. */
  readonly related: readonly { readonly span: Span; readonly message: string }[];
  readonly help: string;
  readonly isLikelyMistake?: boolean;
}

export type Warn = (host: Host, warning: HostWarning) => void;

/** Warnings are the same if they have the same place, message and help. */
export function warningCollector(isSelected: (host: Host) => boolean): {
  readonly warn: Warn;
  readonly diagnostics: (describeHosts: DescribeHosts) => Diagnostic[];
} {
  const warnings = new Map<string, CollectedWarning>();
  return {
    warn(host, warning) {
      if (!isSelected(host)) return;
      const { span, message, help, isLikelyMistake = false } = warning;
      const key = `${span.start} ${span.source.path} ${message('')} ${help} ${isLikelyMistake}`;
      const { hosts, affected } = memo(warnings, key, () => ({
        first: warning,
        hosts: createHostTally(),
        affected: [],
      }));
      hosts.add([host.name]);
      if (isLikelyMistake) affected.push(host);
    },
    diagnostics: (describeHosts) =>
      [...warnings.values()].map(
        ({ first: { code, span, message, related, help }, hosts, affected }) => {
          const finding = diagnostic(code, span, message(describeHosts(hosts)), { related, help });
          return affected.length > 0 ? asMistakeOn(finding, affected) : finding;
        },
      ),
  };
}

interface CollectedWarning {
  readonly first: HostWarning;
  readonly hosts: HostTally;
  /** The hosts of a likely mistake. */
  readonly affected: Host[];
}

/** Marks a likely mistake that shows on these hosts. */
export function asMistakeOn(finding: Diagnostic, hosts: readonly Host[]): Diagnostic {
  return asLikelyMistake(finding, hosts.every(isLive) ? hosts.map(({ name }) => name) : []);
}

/** Whether a live source gives or amends the host. */
function isLive({ definition }: Host): boolean {
  return [definition, ...(definition.amended?.by ?? [])].some(
    ({ record }) => record?.hostSource.maxAgeMilliseconds !== undefined,
  );
}

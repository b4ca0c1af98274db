/** Collects warnings that many hosts may share, and reports each once with the names of its hosts. */
import { memo } from '../../base/data/memo.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Host } from '../model/inventory.js';
import type { Span } from '../../base/source/source.js';
import { createHostTally, type DescribeHosts, type HostTally } from './host-list.js';

export interface HostWarning {
  readonly code: Code;
  readonly span: Span;
  /** `hosts` is a phrase such as "hosts `a` and `b`". */
  readonly message: (hosts: string) => string;
  /** Only the places of the first host are shown. */
  readonly related: readonly { readonly span: Span; readonly message: string }[];
  readonly help: string;
}

export type Warn = (host: Host, warning: HostWarning) => void;

/** Warnings are the same if they have the same place, message and help. */
export function warningCollector(isSelected: (host: Host) => boolean): {
  readonly warn: Warn;
  readonly diagnostics: (describeHosts: DescribeHosts) => Diagnostic[];
} {
  const warnings = new Map<string, { readonly first: HostWarning; readonly hosts: HostTally }>();
  return {
    warn(host, warning) {
      if (!isSelected(host)) return;
      const { span, message, help } = warning;
      const key = `${span.start} ${span.source.path} ${message('')} ${help}`;
      const { hosts } = memo(warnings, key, () => ({ first: warning, hosts: createHostTally() }));
      hosts.add([host.name]);
    },
    diagnostics: (describeHosts) =>
      [...warnings.values()].map(({ first: { code, span, message, related, help }, hosts }) =>
        diagnostic(code, span, message(describeHosts(hosts)), { related, help }),
      ),
  };
}

/** Lets expressions read the values that win in `defaults` and in variables files, and reports those that a vault may override. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';
import { overlappingRanges } from '../../base/source/ranges.js';
import { spanOf, textAt, type Source } from '../../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import type { Raw } from '../../formats/jinja/expressions.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { builtInVariables } from '../expr/built-in-variables.js';
import { rawOfNode } from '../expr/convert.js';
import type { Host } from '../model/inventory.js';
import type { VarsFile } from './host-files.js';
import type { DescribeHosts } from './host-list.js';
import type { ScopeOf } from './host-scope.js';
import { asMistakeOn } from './host-warnings.js';
import type { ResolvedHost } from './resolved-host.js';
import type { HostBeside, ValueBeside } from './values-beside.js';

export interface WiderScopes {
  readonly scopeOf: ScopeOf;
  readonly diagnostics: (describeHosts: DescribeHosts) => Diagnostic[];
}

/** A value that an expression has read, and that a file which cannot be read may change. */
interface Doubt {
  readonly unread: VarsFile;
  readonly hosts: Set<Host>;
}

/** Each value must map to a single object, because recursive templates are detected by identity. */
const convert = /* @__PURE__ */ oncePerObject((node: Node): Raw => rawOfNode(node));
const secretsIn = /* @__PURE__ */ oncePerObject(({ text }: Source) => findWrittenSecrets(text));

export function widenScopes(
  scopeOfOwn: ScopeOf,
  viewOf: (host: ResolvedHost) => HostBeside,
): WiderScopes {
  const doubts = new Map<Entry, Doubt>();
  const scopeOf: ScopeOf = (host, composed) => {
    const [own, beside] = [scopeOfOwn(host, composed), viewOf(host)];
    const winners = new Map<string, ValueBeside | undefined>();
    let hasReadSecret = false;
    /** The last template that was read beside the inventory. A name that nothing sets may be one of a vault. */
    let template: Entry | undefined;
    const doubt = (entry: Entry, unread: VarsFile | undefined): void => {
      if (unread) memo(doubts, entry, () => ({ unread, hosts: new Set<Host>() })).hosts.add(host.host);
    };
    const lookup = (name: string): Raw | undefined => {
      if (builtInVariables.has(name)) return own.lookup(name);
      const winner = memo(winners, name, () => beside.findWinner(name));
      if (winner === undefined || (composed.has(name) && winner.file?.kind !== 'host_vars')) {
        const raw = own.lookup(name);
        if (raw === undefined && template && textAt(template.value).includes(name))
          doubt(template, beside.findUnread());
        return raw;
      }
      doubt(winner.entry, winner.unread);
      if (holdsTemplate(textAt(winner.entry.value))) template = winner.entry;
      hasReadSecret ||= isSecret(winner.value);
      return convert(winner.value);
    };
    return {
      ...own,
      lookup,
      get holdsSecret() {
        return hasReadSecret || own.holdsSecret;
      },
    };
  };
  return {
    scopeOf,
    diagnostics: (describeHosts) =>
      [...doubts].map(([entry, doubt]) => report(entry, doubt, describeHosts)),
  };
}

function isSecret(value: Node): boolean {
  return holdsSensitive(value) || overlappingRanges(secretsIn(value.source), value).length > 0;
}

function report(entry: Entry, { unread, hosts }: Doubt, describeHosts: DescribeHosts): Diagnostic {
  const names = describeHosts([...hosts].map(({ name }) => name));
  const state = unread.isEncrypted ? 'is encrypted' : 'cannot be read';
  const message = `an expression reads \`${entry.key}\`, but \`${unread.vars.source.name}\` ${state}, and may change it on ${names}`;
  const help =
    unread.kind === 'host_vars'
      ? 'move the value to the `vars` of the host'
      : `move the variable to \`vars\`, as \`import --variable ${entry.key}\` does`;
  const finding = diagnostic('resolve/unread-override', entry, message, { help });
  return asMistakeOn({ ...finding, secrets: [[spanOf(entry.value)]] }, [...hosts]);
}

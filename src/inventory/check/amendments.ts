/**
 * Checks the fields `disabled` and `amends` of the entries of `hosts`.
 * Loads late: few inventories have them.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { parseYesNo } from '../../base/text/parse-yes-no.js';
import { writeText } from '../../formats/yaml/advice.js';
import { findEntry } from '../../formats/yaml/node.js';
import { isDisabled, locateDisabling } from '../model/disabled-hosts.js';
import { isAmendment } from '../model/host-owner.js';
import type { Host, HostDefinition } from '../model/inventory.js';

/** `entries` are the written entries, and `hosts` the result of all amendments. */
export function checkAmendedAndDisabled(
  entries: readonly HostDefinition[],
  hosts: readonly Host[],
): Diagnostic[] {
  return [
    ...entries.flatMap((entry) => checkDefaultTags(entry) ?? []),
    ...entries.flatMap((entry) => checkDisabled(entry) ?? []),
    ...hosts
      .filter((host) => isDisabled(host) && controllerNames.has(host.name))
      .map(reportLocalhost),
  ];
}

function checkDefaultTags(definition: HostDefinition): Diagnostic | undefined {
  const node = isAmendment(definition) ? definition.entry?.node : undefined;
  const defaultTags = node && findEntry(node, 'default_tags');
  return (
    defaultTags &&
    diagnostic(
      'source/entry',
      defaultTags,
      'an amendment can only add tags, so it cannot have `default_tags`',
      { help: 'remove it' },
    )
  );
}

function checkDisabled(definition: HostDefinition): Diagnostic | undefined {
  const { disabled, entry } = definition;
  if (disabled === undefined) return undefined;
  const source = entry?.each?.value;
  if (source !== undefined && !isAmendment(definition))
    return diagnostic('check/disabled', disabled.span, 'an entry with `each` cannot be disabled', {
      help: `omit records with \`where\` in the source, or disable one host with \`{name: NAME, amends: ${source}, disabled: REASON}\``,
    });
  return typeof disabled.value === 'string'
    ? checkReason(disabled.value, disabled.span)
    : undefined;
}

/** Any text disables the host, so one that may be meant as a condition is refused. */
function checkReason(reason: string, span: Span): Diagnostic | undefined {
  const text = reason.trim();
  if (text === '')
    return diagnostic('check/disabled', span, 'the reason in `disabled` is empty', {
      help: 'write the reason, `true` or `false`',
    });
  const meaning = parseYesNo(text.replace(/^[yt]$/i, 'yes').replace(/^(?:[nf]|none|null)$/i, 'no'));
  if (meaning !== undefined)
    return diagnostic(
      'check/disabled',
      span,
      `\`disabled\` has the text \`${text}\`, which reads like a boolean, but would be the reason`,
      { help: writeText(String(meaning), { lead: 'disabled: ' }) },
    );
  return holdsTemplate(text) || text.includes('${')
    ? diagnostic(
        'check/disabled',
        span,
        '`disabled` is not evaluated: this text would be the reason, and always disable the host',
        { help: 'write `true`, `false`, or the reason as plain text' },
      )
    : undefined;
}

function reportLocalhost(host: Host): Diagnostic {
  return diagnostic(
    'check/disabled',
    locateDisabling(host).span,
    `\`${host.name}\` cannot be disabled: Ansible would put its implicit localhost in its place, and still run the plays that name it`,
    { help: 'remove `disabled`; to keep it out of the plays for a group, remove that tag' },
  );
}

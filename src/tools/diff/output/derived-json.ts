/** Formats the values that change through templates as JSON, as documented in `docs/json.md`. */
import { withoutUnsafeMarks } from '../../../ansible/templates/evaluate-value.js';
import { nodeToJson, type JsonStyle } from '../../../inventory/model/json.js';
import { redactedDisplay } from '../inventory/display.js';
import type { DerivedResult, DerivedValue, TemplateResult } from '../model.js';
import type { Allowance } from '../derived/allowance.js';
import { joinResults } from '../derived/collect.js';

const style: JsonStyle = { unit: '', redact: true, markTemplates: false };

/** `numberOf` returns the index of a set of hosts. */
export function derivedJson(
  values: readonly DerivedValue[],
  numberOf: (hosts: readonly string[]) => number,
  allowance: Allowance,
): string {
  const resultJson = ({ hosts, ...result }: DerivedResult): string => {
    const [old, current] = allowance(result.old, result.new);
    return `{"old": ${sideJson(old)}, "new": ${sideJson(current)}, "host_count": ${hosts.length}, "host_set": ${numberOf(hosts)}}`;
  };
  const texts = values.map(
    ({ name, keys, isConnection, results, notes }) =>
      `{"name": ${JSON.stringify(name)}, "keys": ${JSON.stringify(keys)}, "connection": ${String(isConnection)}, "notes": ${JSON.stringify(notes.map(({ text }) => text))}, "results": [${(joinResults(results) ?? []).map(resultJson).join(', ')}]}`,
  );
  return `[${texts.join(', ')}]`;
}

function sideJson(result: TemplateResult): string {
  switch (result.kind) {
    case 'value':
      return `{"value": ${nodeToJson(withoutUnsafeMarks(result.node), style, '')}}`;
    case 'unknown':
      return `{"unknown": ${JSON.stringify(result.reason)}}`;
    case 'too-large':
      // `omitted` stands for Ansible's `omit`.
      return '{"unknown": "omitted, because the results exceed the limit on their size", "too_large": true}';
    case 'omit':
      return '{"omitted": true}';
    case 'secret':
      return `{"value": ${redactedDisplay.json}, "redacted": true}`;
  }
}

/**
 * Parses YAML with js-yaml. Ansible accepts some input that js-yaml rejects, so it retries with
 * the layout of `flow-layout.ts`. If that fails too, it reports one `syntax/invalid`.
 */
import type { Outcome } from '../../../base/diagnostics/diagnostic.js';
import type { Source } from '../../../base/source/source.js';
import { isParseError, readEvents, tooDeep, type Event } from './events.js';
import { explainRefusal } from '../errors/explain.js';
import { unfoldFlow } from './flow-layout.js';
import { failedDocument, type Document } from '../node.js';
import { refuseTooLarge } from './too-large.js';
import { buildDocument } from './tree.js';
import { findYamlRefusal } from '../errors/yaml-refusal.js';
import { errorContextOf } from '../errors/error-context.js';

/** Parses `text`, which has the offsets of `source`. */
export function readText(
  source: Source,
  text: string,
  isLenient = false,
  minBudget?: number,
): Outcome<Document> {
  const tooLarge = refuseTooLarge(source);
  if (tooLarge !== undefined) return failedDocument(source, [tooLarge]);
  const options = { isLenient, minBudget };
  const events = readEvents(text);
  if (!isParseError(events)) return buildDocument(source, text, events, options);
  // Unfolding does not reduce the nesting depth.
  if (events.reason === tooDeep)
    return failedDocument(source, [
      explainRefusal(source, errorContextOf(text, events, unfoldFlow(''))),
    ]);
  const layout = unfoldFlow(text, isLenient);
  const unfolded = layout.text === text ? events : readEvents(layout.text);
  if (!isParseError(unfolded))
    return buildDocument(source, text, unfolded, { ...options, unfolded: true });
  const yamlRefusal = unfolded.reason === tooDeep ? undefined : findYamlRefusal(text);
  return failedDocument(source, [
    explainRefusal(source, errorContextOf(text, unfolded, layout, yamlRefusal)),
  ]);
}

/** Parses YAML into events, even if a flow collection closes in the same column as its key. */
export function eventsOf(text: string): readonly Event[] | undefined {
  let events = readEvents(text);
  if (isParseError(events)) events = readEvents(unfoldFlow(text).text);
  return isParseError(events) ? undefined : events;
}

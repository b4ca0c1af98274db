/** The items of a loop that a change adds, if they are templates such as `{{ base }}/logs`. */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import type { Argument, Segment } from '../../analysis/questions/host-files/model.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { readsSecret } from '../../query/render/show-content.js';
import type { SideKey } from '../model/model.js';
import type { Publicity } from './publish-lines.js';

/** The template that has given a value, if the change has written it. Its result may be hidden, but its text is not. */
export function findEditedTemplate(
  segment: Segment,
  key: SideKey,
  publicity: Publicity,
): string | undefined {
  if (segment.kind !== 'value' || publicity.hiddenSides.has(key) || readsSecret(segment))
    return undefined;
  const templates = listInputs(segment.inputs).filter(
    ({ kind, text }) => kind === 'string' && holdsTemplate(text) && fits(text, segment.text),
  );
  const [template] = templates;
  if (template === undefined || templates.some(publicity.isSecret)) return undefined;
  const isOnly = templates.every(({ text }) => text === template.text);
  return isOnly && publicity.isEdited(template.text, key) ? template.text : undefined;
}

/** Whether a text starts and ends like a template. */
function fits(template: string, text: string): boolean {
  const [start, end] = [template.indexOf('{{'), template.lastIndexOf('}}')];
  const [head, tail] = [template.slice(0, start), template.slice(end + 2)];
  return (
    start >= 0 && end > start && head + tail !== '' && text.startsWith(head) && text.endsWith(tail)
  );
}

/** Puts these templates in place of their results. Only a leaf is changed. */
export function withEditedTemplates(
  argument: Argument,
  key: SideKey,
  publicity: Publicity,
): Argument {
  if (argument.kind !== 'leaf') return argument;
  const segments = argument.segments.map((segment): Segment => {
    const text = findEditedTemplate(segment, key, publicity);
    return text === undefined ? segment : { kind: 'text', text };
  });
  return { kind: 'leaf', segments };
}

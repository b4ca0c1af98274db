/**
 * Decides what Ansible reads as a template, for all supported versions together (see the table in `docs/ansible.md`,
 * "What Ansible reads as a template"). No other module decides this.
 */

/** Opening delimiters can occur anywhere. A header at the start of a string can redefine them. */
const opening = '\\{[{%#]';
const header = '#jinja2:';
/** A partial delimiter or header at the end of a string, which concatenation could complete. */
const unfinished = '(?:\\{|#(?:j(?:i(?:n(?:j(?:a(?:2)?)?)?)?)?)?)$';

const template = new RegExp(`${opening}|^${header}`);
const embeddedTemplate = new RegExp(`${opening}|${header}`);
const potentialTemplate = new RegExp(`${opening}|${header}|${unfinished}`);
/** Braces before an opening delimiter belong to it, since Jinja uses the first two. */
const anyMarker = new RegExp(`\\{*${opening}|[}%#]\\}|${header}`, 'g');

/** Whether Ansible reads a string as a template. */
export function holdsTemplate(text: string): boolean {
  return template.test(text);
}

/** Whether a string starts with `#jinja2:`, which can redefine the template delimiters. */
export function startsWithHeader(text: string): boolean {
  return text.startsWith(header);
}

/**
 * Whether a string is a template, or contains one that a play could extract with `split` or `trim`.
 */
export function carriesTemplate(text: string): boolean {
  return embeddedTemplate.test(text);
}

/**
 * Whether an untrusted string must be marked as unsafe. This is the case if it contains a template,
 * or ends with a partial marker that a play could complete by concatenation.
 */
export function mayBecomeTemplate(text: string): boolean {
  return potentialTemplate.test(text);
}

/** A delimiter or header with its position. */
export interface TemplateMarker {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Returns all opening delimiters, closing delimiters and headers in a string, in order. */
export function templateMarkers(text: string): readonly TemplateMarker[] {
  return [...text.matchAll(anyMarker)].map(({ 0: marker, index }) => ({
    text: marker,
    start: index,
    end: index + marker.length,
  }));
}

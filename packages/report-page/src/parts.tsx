/** Small components that all views share. Inventory content is never interpreted as HTML. */
import { createContext, type ComponentChildren, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { OpenRows } from './address.js';
import { indented, wordsOf } from './json-text.js';
import type { Part } from './model.js';
import { linkTo, type ViewName } from './route.js';

export const footerNote =
  'Encrypted and sensitive values are redacted, and so are variables that look like secrets. ' +
  'Any other unencrypted secret is shown. This page loads nothing.';

/** The placeholder that replaces secrets in the data. */
export const RedactedWord = createContext('');

/** A value on one line, truncated to fit; `isWhole` shows all of it. */
export function Value({
  text,
  isSecret = false,
  isUnknown = false,
  isWhole = false,
}: {
  readonly text: string;
  readonly isSecret?: boolean;
  readonly isUnknown?: boolean;
  readonly isWhole?: boolean;
}): JSX.Element {
  const word = useContext(RedactedWord);
  if (isUnknown && text.startsWith('('))
    return <span class="badge unknown">{text.slice(1, -1)}</span>;
  const placeholders = [word, `"${word}"`, `{"__ansible_vault": "${word}"}`];
  if (isSecret && placeholders.includes(text)) return <span class="badge secret">redacted</span>;
  const displayText = isWhole ? indented(text) : shortened(text);
  return (
    <code class={isWhole ? 'value whole' : 'value'}>
      {displayText.length > 20_000
        ? displayText
        : wordsOf(displayText).map(([kind, word]) =>
            kind === 'mark' ? word : <span class={`j-${kind}`}>{word}</span>,
          )}
    </code>
  );
}

/** Longer values are cut, unless they are shown whole. */
export const maxValueLength = 400;

function shortened(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}

/** The button below a shortened list. `all` says what the complete list has, such as "300 hosts". */
export function ShowAll({
  rows,
  row,
  all,
}: {
  readonly rows: OpenRows;
  readonly row: string;
  readonly all: string;
}): JSX.Element {
  const isOpen = rows.isOpen(row);
  return (
    <button
      type="button"
      class="show-all"
      aria-expanded={isOpen}
      onClick={() => {
        rows.toggle(row, !isOpen);
      }}
    >
      {isOpen ? 'Show less' : `Show all ${all}`}
    </button>
  );
}

/** Renders a message, with text between backticks as code. */
export function Prose({ text }: { readonly text: string }): JSX.Element {
  return (
    <>{text.split('`').map((piece, index) => (index % 2 === 1 ? <code>{piece}</code> : piece))}</>
  );
}

export function SourceLocation({ location }: { readonly location: string }): JSX.Element {
  const pieces = location.split(/(?<=\/)/);
  return (
    <span class="place">
      {pieces.map((piece, index) => (index === 0 ? piece : [<wbr />, piece]))}
    </span>
  );
}

/** Describes the layer that a part comes from. */
function describeLayer({ kind, name, order }: Pick<Part, 'kind' | 'name' | 'order'>): string {
  // Among the layers of a host, only its amendments have an order.
  if (order !== undefined && kind === 'host') return 'an amendment';
  if (order !== undefined && kind === 'transport') return 'transport in an amendment';
  return describeKind(kind, name ?? '');
}

function describeKind(kind: Part['kind'], name: string): string {
  switch (kind) {
    case 'inventory':
      return 'every host';
    case 'tag':
      return `tag ${name}`;
    case 'host':
      return 'the host itself';
    case 'tag_transport':
      return `transport of tag ${name}`;
    case 'transport':
      return 'its transport';
    case 'host_defaults':
    case 'host_vars':
      return kind;
    case 'group_vars':
      return `group_vars of ${name}`;
    case 'group':
      return `group ${name}`;
    case 'unattributed':
      return 'an origin that cannot be determined';
    case 'compose':
    case 'groups':
    case 'keyed_groups':
      return `ansible.${kind}`;
    case 'tool':
      return 'inventory-script';
  }
}

export function Layer({
  part,
  isLink = false,
}: {
  readonly part: Part;
  readonly isLink?: boolean;
}): JSX.Element {
  return (
    <span class={`layer ${part.kind}`}>
      {part.kind === 'tag' && isLink ? (
        <>
          tag <a href={linkTo('tag', part.name ?? '')}>{part.name}</a>
        </>
      ) : (
        describeLayer(part)
      )}
      {part.amendsTag && ', amended'}
      {(part.kind === 'tag' || part.kind === 'tag_transport') && (
        <span class="order"> order {part.order}</span>
      )}
    </span>
  );
}

export function TagChip({
  name,
  order,
  isListed = true,
  via,
}: {
  readonly name: string;
  readonly order?: number | undefined;
  readonly isListed?: boolean;
  readonly via?: string | undefined;
}): JSX.Element {
  return (
    <a class={isListed ? 'chip' : 'chip through'} href={linkTo('tag', name)}>
      {name}
      {order !== undefined && (
        <span class="rank">
          <span class="hidden"> order </span>
          {order}
        </span>
      )}
      {via !== undefined && <span class="via"> via {via}</span>}
    </a>
  );
}

/** `1 host`, `5,000 hosts`. */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}

export function Section({
  title,
  note,
  children,
}: {
  readonly title: string;
  readonly note?: string | undefined;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <section>
      <h2>
        {title}
        {note !== undefined && <span class="note"> {note}</span>}
      </h2>
      {children}
    </section>
  );
}

/** The view for a URL that refers to an unknown host, tag or service. */
export function Missing({
  name,
  noun,
  list,
}: {
  readonly name: string;
  readonly noun: string;
  /** The list view to link to. */
  readonly list: ViewName;
}): JSX.Element {
  return (
    <>
      <h1 tabIndex={-1}>{name}</h1>
      <Empty>
        This report has no such {noun}. <a href={linkTo(list)}>All {noun}s</a>
      </Empty>
    </>
  );
}

export function Empty({ children }: { readonly children: ComponentChildren }): JSX.Element {
  return <p class="empty">{children}</p>;
}

/** A percentage as a bar next to the number. */
export function Bar({ share }: { readonly share: number }): JSX.Element {
  return (
    <svg class="bar" viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
      <rect class="all" width="100" height="6" rx="1" />
      <rect class="part" width={Math.max(share > 0 ? 1 : 0, share * 100)} height="6" rx="1" />
    </svg>
  );
}

/** The time of a state, and how long ago it was. Computed in the browser, which knows the current time. */
export function Ago({ time }: { readonly time: string }): JSX.Element {
  const timestamp = Date.parse(time);
  if (Number.isNaN(timestamp)) return <>{time}</>;
  return (
    <time datetime={time} title={time}>
      {formatAge(Date.now() - timestamp)}
    </time>
  );
}

const units = [
  ['year', 31_536_000],
  ['month', 2_592_000],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

function formatAge(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  const [unit, size] =
    units.find((unit) => Math.abs(seconds) >= unit[1]) ?? (['second', 1] as const);
  return new Intl.RelativeTimeFormat('en', { numeric: 'auto' }).format(
    -Math.round(seconds / size),
    unit,
  );
}

/**
 * Routes within the page, such as `#/host/web1/ntp.servers?q=text`. Every view has its own URL, so
 * that it can be shared.
 */

export type ViewName =
  | 'overview'
  | 'hosts'
  | 'host'
  | 'kind'
  | 'tags'
  | 'tag'
  | 'variables'
  | 'variable'
  | 'services'
  | 'service'
  | 'matrix'
  | 'owners'
  | 'exchange'
  | 'problems';

export interface Route {
  readonly view: ViewName;
  /** The path segments after the view name. */
  readonly names: readonly string[];
  /** The state of the view, such as the text `q` that its list is filtered by. */
  readonly choices: URLSearchParams;
}

const views: ReadonlySet<string> = new Set<ViewName>([
  'overview',
  'hosts',
  'host',
  'kind',
  'tags',
  'tag',
  'variables',
  'variable',
  'services',
  'service',
  'matrix',
  'owners',
  'exchange',
  'problems',
]);

/** Parses a URL fragment. Unknown views fall back to the overview. */
export function parseRoute(hash: string): Route {
  const [path = '', search = ''] = hash.replace(/^#?\/?/, '').split('?');
  const [view = '', ...names] = path.split('/').map(decode);
  return {
    view: views.has(view) ? (view as ViewName) : 'overview',
    names,
    choices: new URLSearchParams(search),
  };
}

export function linkTo(view: ViewName, ...names: readonly string[]): string {
  return `#/${view === 'overview' ? '' : [view, ...names.map(encodeURIComponent)].join('/')}`;
}

export function withChoices(link: string, choices: Readonly<Record<string, string>>): string {
  const search = new URLSearchParams(Object.entries(choices).filter(([, value]) => value !== ''));
  return search.toString() === '' ? link : `${link}?${search.toString()}`;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * The HTML report: a single file that loads nothing from the network. Its data are JSON in a block that is never executed. Its
 * script and style sheet are built from `packages/report-page` by `scripts/build/build.mjs`. The page's content security policy
 * allows only these two, by digest, so nothing in an inventory can become code.
 * Loads late: only `report` needs it.
 */
import type { IndexData, PageData } from '@inventory-script/report-page/shape';
import { isReport, reportMark } from '../../base/text/report-mark.js';
import { pageData, type ReportInput } from './page-data.js';
import { script, style } from './page.generated.js';

export type { ReportInput } from './page-data.js';

/** Renders the page. `digestOf` returns the SHA-256 digest of a string in base64. */
export function renderPage(reported: ReportInput, digestOf: (text: string) => string): string {
  const data = pageData(reported);
  return htmlOf(data.name, data, digestOf);
}

/**
 * Renders a page for each inventory, in order, followed by the index page. Inventory paths are
 * relative to a common parent folder; the returned paths are relative to the index.
 */
export function renderSite(
  inventories: readonly { readonly reported: ReportInput; readonly path: string }[],
  digestOf: (text: string) => string,
): readonly { readonly path: string; readonly text: string }[] {
  const reports = inventories.map(({ reported, path }) => {
    const segments = `inventories/${path}.html`.split('/');
    const data = {
      ...pageData(reported),
      indexLink: `${'../'.repeat(segments.length - 1)}index.html`,
    };
    return { path: segments.join('/'), link: segments.map(urlSegment).join('/'), data };
  });
  const index = { tool: reports[0]?.data.tool ?? '', reports };
  return [
    ...reports.map(({ path, data }) => ({ path, text: htmlOf(data.name, data, digestOf) })),
    { path: 'index.html', text: htmlOf('All inventories', index, digestOf) },
  ];
}

/** Unlike `encodeURIComponent` alone, this does not throw for names that are not valid Unicode. */
function urlSegment(name: string): string {
  return name.replace(/\P{Cs}+/gu, encodeURIComponent);
}

function htmlOf(
  name: string,
  data: PageData | IndexData,
  digestOf: (text: string) => string,
): string {
  const policy = `default-src 'none'; script-src 'sha256-${digestOf(script)}'; style-src 'sha256-${digestOf(style)}'; img-src data:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${reportMark}
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${escapeHtml(name)}: inventory report</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<noscript>This report needs JavaScript. It is safe to enable: the page loads nothing from the network.</noscript>
<div id="page"></div>
<script type="application/json" id="data">${inScript(data)}</script>
<script>${script}</script>
</body>
</html>
`;
}

/**
 * Returns the paths that an index page links to, in the same form as `renderSite`. Empty if `html`
 * is not an index page.
 */
export function pagesOfIndex(html: string): readonly string[] {
  const json = /<script type="application\/json" id="data">([^<]*)/.exec(html)?.[1];
  if (json === undefined || !isReport(html)) return [];
  try {
    const { reports } = JSON.parse(json) as {
      readonly reports: readonly { readonly path: unknown }[];
    };
    return reports.map(({ path }) => path).filter((path) => typeof path === 'string');
  } catch {
    return [];
  }
}

/** Serializes data as JSON that cannot close its `<script>` element or start an HTML comment. */
function inScript(data: object): string {
  return JSON.stringify(data).replaceAll('<', '\\u003c');
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

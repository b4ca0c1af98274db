/**
 * The entry point of the page: reads the data from a script element and renders it. Renders again
 * for printing, which needs complete lists.
 */
import { render } from 'preact';
import type { IndexData, PageData } from './shape.js';
import { App } from './app.js';
import { IndexPage } from './index-page.js';
import { openModel } from './model.js';
import { RedactedWord } from './parts.js';

const root = document.getElementById('page');
const data = JSON.parse(document.getElementById('data')?.textContent ?? '{}') as
  | PageData
  | IndexData;
if (root !== null) {
  if ('reports' in data) render(<IndexPage {...data} />, root);
  else showReport(data, root);
}

function showReport(report: PageData, container: HTMLElement): void {
  const model = openModel(report);
  const show = (isPrinting: boolean): void => {
    render(
      <RedactedWord.Provider value={report.redacted}>
        <App model={model} isPrinting={isPrinting} />
      </RedactedWord.Provider>,
      container,
    );
  };
  show(false);
  const printMedia = window.matchMedia('print');
  window.addEventListener('beforeprint', () => {
    show(true);
  });
  window.addEventListener('afterprint', () => {
    show(false);
  });
  printMedia.addEventListener('change', () => {
    show(printMedia.matches);
  });
}

/** The mark by which the program recognises the pages that `report` has written. */

export const reportMark = '<meta name="generator" content="inventory-script report">';

/** Whether a file that starts with this text is a report. */
export function isReport(start: string): boolean {
  return start.startsWith('<!doctype html>') && start.slice(0, 500).includes(reportMark);
}

/** Reads the sections of `CHANGELOG.md`, whose headings are `## Unreleased` and `## 1.2.3 - 2026-08-01`. */

/** The text below the heading of a version or of `Unreleased`; empty if there is no such section. */
export function changesOf(changelog, version) {
  const section = changelog.split(/^## /m).find((text) => text.split(/\s/, 1)[0] === version);
  return section?.replace(/^.*/, '').trim() ?? '';
}

/** Builds the one SARIF file of a job from those of its checks. */
import { git } from './checkout.mjs';

/** Code scanning accepts only one run of a tool. A finding that several checks report stands once. */
export function joinChecks(texts) {
  const documents = texts.map((text) => JSON.parse(text));
  const runs = documents.flatMap((document) => document.runs);
  const rules = distinct(runs.flatMap(({ tool }) => tool.driver.rules));
  const results = runs
    .flatMap((run) => run.results)
    .map((result) => ({ ...result, ruleIndex: rules.findIndex(({ id }) => id === result.ruleId) }));
  const tool = { driver: { ...runs[0].tool.driver, rules } };
  return { ...documents[0], runs: [{ ...runs[0], tool, results: distinct(results) }] };
}

function distinct(items) {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

/**
 * Takes out all that may come from an inventory which is kept out of Git, and so keeps the findings in tracked files.
 * A message may name hosts and values, so each gets the description of its rule.
 */
export function withoutPrivate(sarif) {
  const tracked = new Set(git('ls-files', '-z').stdout.split('\0'));
  const isTracked = ({ physicalLocation }) =>
    tracked.has(decodeURIComponent(physicalLocation?.artifactLocation.uri ?? ''));
  const runs = sarif.runs.map((run) => ({
    ...run,
    results: run.results
      .filter(({ locations = [] }) => locations.length > 0 && locations.every(isTracked))
      .map(({ ruleId, ruleIndex, level, locations }) => ({
        ruleId,
        ruleIndex,
        level,
        message: run.tool.driver.rules.find(({ id }) => id === ruleId).shortDescription,
        locations,
      })),
  }));
  return { ...sarif, runs };
}

/** Lines for the log: one for each finding that `withoutPrivate` keeps, and one that counts the others. */
export function describePublic(sarif) {
  const resultsOf = ({ runs }) => runs.flatMap(({ results }) => results);
  const lines = resultsOf(withoutPrivate(sarif)).map(({ ruleId, level, message, locations }) => {
    const { artifactLocation, region } = locations[0].physicalLocation;
    return `${artifactLocation.uri}:${region?.startLine ?? 1}: ${level}[${ruleId}]: ${message.text}`;
  });
  const others = resultsOf(sarif).length - lines.length;
  return others === 0 ? lines : [...lines, `Findings in files outside Git: ${others}.`];
}

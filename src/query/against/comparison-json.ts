/** The JSON of `explain --against`. */
import type { ComparedJson, ComparisonJson, RunJson } from '../explain/explain-json.js';
import { dataOf, locationData, nodeJson } from '../explain/explain-text.js';
import { resultData } from '../explain/result-text.js';
import type { ComparedValue, HostComparison, LoneRun } from './model.js';

export function comparisonData({ sides, variables }: HostComparison): ComparisonJson {
  return {
    hosts: sides.map(({ name, environment, groups, plays, roles, unreadFiles }) => ({
      name,
      environment,
      groups,
      plays: plays.map(runData),
      roles: roles.map(runData),
      unread_files: unreadFiles,
    })),
    variables: variables.map(({ path, status, sides: values, causes }) => ({
      path,
      status,
      sides: values.map(valueData),
      causes: causes?.names,
    })),
  };
}

function runData({ name, span, isCertain, mayOtherRun }: LoneRun): RunJson {
  return {
    name: name ?? null,
    place: locationData(span),
    certain: isCertain,
    other_may_run: mayOtherRun,
  };
}

function valueData({ written, result, origins, isCertain }: ComparedValue): ComparedJson {
  const places = origins.map((origin) => dataOf(origin));
  if (written === undefined) return { winners: [], remover: places[0], certain: isCertain };
  return {
    value: nodeJson(written),
    winners: places,
    certain: isCertain,
    evaluation: result && resultData(result),
  };
}

/** Completes type names in type expressions. */
import { builtIns } from '../../inventory/types/type.js';
import { candidate, type Candidate, type CompletionContext } from './candidate.js';
import { descriptionIn } from '../language/descriptions.js';
import type { CompletionTarget } from './completion-target.js';

export function completeTypes(
  { located: { analysis, draft }, analyses }: CompletionContext,
  target: CompletionTarget,
): Candidate[] {
  const { path, slot } = target;
  if (draft.kind === 'service_file' || slot !== 'value' || !isExpression(path.map(String)))
    return [];
  const typed = /[\w.-]*$/.exec(target.before)?.[0] ?? '';
  const start = target.start + target.before.length - typed.length;
  const typeCandidate = (
    name: string,
    rank: number,
    detail?: string,
    documentation?: string,
  ): Candidate => ({
    ...candidate(target, 'type', name, { rank, detail, documentation }),
    start,
    end: start + typed.length,
  });
  const ownTypes = analysis.definitions.flatMap((file) => file.types.map((entry) => entry.key));
  const upstreamTypes = [...analysis.upstreams].flatMap(([name, upstreamPath]) => {
    const upstream = analyses.find((inventory) => inventory.path === upstreamPath);
    return (upstream?.definitions ?? [])
      .flatMap((file) => file.types)
      .map(({ key }) =>
        typeCandidate(
          `${name}.${key}`,
          1,
          'from an upstream',
          descriptionIn(upstream, 'types', key),
        ),
      );
  });
  return [
    ...ownTypes.map((name) =>
      typeCandidate(name, 0, 'declared here', descriptionIn(analysis, 'types', name)),
    ),
    ...upstreamTypes,
    ...[...Object.keys(builtIns), 'list<', 'map<'].map((name) => typeCandidate(name, 2)),
  ];
}

function isExpression([section, , field, ...rest]: readonly string[]): boolean {
  if (section === 'types')
    return (
      field === undefined ||
      field === 'type' ||
      field === 'fields' ||
      rest.length > 0 ||
      !['pattern', 'description', 'enum', 'minimum', 'maximum'].includes(field)
    );
  if (section === 'host_sources')
    return field === 'fields' && (rest.length === 1 || (rest.length === 2 && rest[1] === 'type'));
  if (section === 'variables') return field === undefined || field === 'type';
  return section === 'exports' && field === 'type';
}

/** Completion candidates, shared by all sources of completions. */
import type { FileKind } from '../../inventory/schema/locate.js';
import type { System } from '../../base/platform/system.js';
import type { Analysis } from '../session/analysis.js';
import type { NameKind } from '../navigate/mentions.js';
import type { LocatedDocument } from '../session/session.js';
import type { CursorStep, CompletionTarget } from './completion-target.js';

export interface Candidate {
  readonly label: string;
  readonly kind:
    | 'value'
    | 'reference'
    | 'file'
    | 'folder'
    | 'function'
    | 'keyword'
    | 'snippet'
    | NameKind;
  readonly detail?: string | undefined;
  /** Markdown. */
  readonly documentation?: string | undefined;
  /** The replacement for the text from `start` to `end`. */
  readonly insert: string;
  /**
   * `insert` with tab stops, for editors that support snippets. Other editors are not offered
   * candidates of kind `snippet`.
   */
  readonly snippet?: string | undefined;
  readonly start: number;
  readonly end: number;
  /** The text to match against what was typed (default: the label). */
  readonly filter?: string | undefined;
  /** The sort order, from 0 to 9: smaller numbers come first. */
  readonly rank: number;
}

/** The context of a completion request. */
export interface CompletionContext {
  readonly system: System;
  readonly located: LocatedDocument;
  readonly analyses: readonly Analysis[];
}

/** A candidate that replaces the current word. */
export function candidate(
  target: CompletionTarget,
  kind: Candidate['kind'],
  label: string,
  overrides: Partial<
    Pick<Candidate, 'detail' | 'documentation' | 'insert' | 'snippet' | 'rank' | 'filter'>
  > = {},
): Candidate {
  return {
    label,
    kind,
    insert: label,
    start: target.start,
    end: target.end,
    rank: 1,
    ...overrides,
  };
}

/** Returns the text to insert for a key, adding a colon if there is none yet. */
export function keyed(target: CompletionTarget, name: string, value = ''): string {
  return target.isClosed && target.slot === 'key' ? name : `${name}: ${value}`;
}

/** Whether a path matches a pattern, in which `*` matches any key and 0 any list item. */
export function matches(path: readonly CursorStep[], pattern: readonly CursorStep[]): boolean {
  return (
    path.length === pattern.length &&
    pattern.every((step, index) => step === '*' || step === path[index])
  );
}

/** Returns `path` relative to the transport of a host, a tag or `host_defaults`; empty outside one. */
export function stepsInTransport(path: readonly CursorStep[]): readonly CursorStep[] {
  const [section] = path;
  const depth = section === 'host_defaults' ? 1 : 2;
  const hasTransport = section === 'host_defaults' || section === 'hosts' || section === 'tags';
  return hasTransport && path[depth] === 'transport' ? path.slice(depth + 1) : [];
}

/** Returns `path` relative to the enclosing service or service file; empty outside a service. */
export function stepsInService(kind: FileKind, path: readonly CursorStep[]): readonly CursorStep[] {
  if (kind === 'service_file') return path;
  return path[0] === 'services' ? path.slice(2) : [];
}

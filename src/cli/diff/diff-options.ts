/**
 * All that the user asks of `diff`. `commands/diff.ts` builds these options from the flags, and `run-diff.ts` carries
 * them out.
 */
import type { CompareSettings } from '../../diff/compare/compare-sides.js';
import type { ShownLines } from '../../diff/publish/select-lines.js';
import type { SideOptions, SideChoiceRequest } from '../../diff/sides/choice.js';
import type { CommandRequest } from '../arguments/context.js';
import { explainNotFound, noteLeftOutSources } from '../inventory/locate.js';

export interface DiffOptions extends SideOptions, CompareSettings {
  readonly play: CompareSettings['play'];
  readonly format: 'text' | 'json' | 'markdown';
  /** True if text and Markdown are to list each task and each edit. */
  readonly isUnfolded: boolean;
  readonly shownLines: ShownLines;
}

export interface DiffRequest {
  readonly command: CommandRequest;
  readonly options: DiffOptions;
}

/** Markdown tends to end up in a comment, so it must show nothing of a private source. */
export function isPublished({ format }: Pick<DiffOptions, 'format'>): boolean {
  return format === 'markdown';
}

/** What the choice of the sides needs of the command line. */
export function toSideRequest({ command, options }: DiffRequest): SideChoiceRequest {
  return {
    options,
    file: command.file,
    scriptPath: command.scriptPath,
    explainNotFound: (system, notFound, file) =>
      explainNotFound(system, notFound, { ...command, file, takesOrdinary: true }),
    noteLeftOutSources: (system, file) => {
      noteLeftOutSources(system, { ...command, file });
    },
  };
}

/** How the files of a project differ from those that Ansible has read. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { fileStart } from '../ask/log-diagnostics.js';
import { findSourceFiles } from '../ask/source-files.js';
import type { Files } from '../files/files.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import type { AnsibleAnswer, OrdinaryRequest } from './ask-ansible.js';
import { planUsedFiles } from './used-files.js';
import { readText } from '../files/read-text.js';

export interface VarsFileChanges {
  /** By path: the files that Ansible would use now. Unchanged ones stay decrypted. */
  readonly present: ReadonlyMap<string, VarsFile>;
  /** The changed and the removed files, as they were. */
  readonly before: readonly VarsFile[];
  /** The changed and the new files, as they are. */
  readonly after: readonly VarsFile[];
}

export function compareVarsFiles(files: Files, answer: AnsibleAnswer): VarsFileChanges {
  if (files === answer.files) return { present: answer.varsFiles, before: [], after: [] };
  const present = new Map<string, VarsFile>();
  for (const planned of planUsedFiles(files.system, answer.reading, answer.play)) {
    const { path } = planned;
    const old = answer.varsFiles.get(path);
    const isSame = old !== undefined && readText(files, path) === readText(answer.files, path);
    present.set(path, isSame ? old : readVarsFile(files, planned));
  }
  const subtract = (left: VarsFileChanges['present'], right: typeof left): VarsFile[] =>
    [...left].flatMap(([path, file]) => (right.get(path) === file ? [] : file));
  return {
    present,
    before: subtract(answer.varsFiles, present),
    after: subtract(present, answer.varsFiles),
  };
}

/** `ansible.cfg`, and the files that the sources are or hold. */
export function listInputs(
  files: Files,
  { sources }: OrdinaryRequest,
  { ignoredNames }: AnsibleAnswer,
): readonly string[] {
  const { read, skipped } = findSourceFiles(files.system, sources, ignoredNames);
  const config = files.config().file?.path;
  return [...(config === undefined ? [] : [config]), ...read, ...skipped];
}

/** A warning for each source, and for `ansible.cfg`, if Ansible has not seen its present text. */
export function reportUnsaved(
  files: Files,
  request: OrdinaryRequest,
  answer: AnsibleAnswer,
): readonly Diagnostic[] {
  const saved = files.saved();
  return (saved === files ? [] : listInputs(files, request, answer))
    .filter((path) => !Object.hasOwn(request.standIns ?? {}, path))
    .filter((path) => readText(files, path) !== readText(saved, path))
    .map((path) => {
      const span = fileStart(files.system, path);
      const message = `\`${span.source.name}\` has unsaved changes, which this answer does not show`;
      return diagnostic('ansible/uncertain-value', span, message, {
        help: 'save the file: Ansible reads it from the disk',
      });
    });
}

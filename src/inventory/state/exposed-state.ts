/** Finds unencrypted secrets that the next commit would publish in a state file or its history. */
import { dirname, join } from 'node:path';
import { trackingOf, type Tracking } from '../../base/git/tracking.js';
import type { System } from '../../base/platform/system.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import type { FileState, StateDeclaration } from './declaration.js';
import { readEnvelope, type ExportContent } from './envelope.js';
import { fileBackend } from './file-state.js';
import { exposesSecrets } from './protection.js';

interface Exposure {
  /** False if the state is in a work tree, but it is unknown whether Git ignores it. */
  readonly isCertain: boolean;
  readonly message: string;
  readonly help: string;
}

type StoredValues = Iterable<Pick<ExportContent, 'sensitive' | 'value'>>;

/**
 * Finds exposed secrets in the state, then in its earlier versions. Only states of type `file` are
 * checked. A secret is not exposed if it is encrypted, or if its file is ignored by Git or outside
 * a work tree.
 */
export async function exposuresOf(
  system: System,
  declaration: StateDeclaration,
  exports: StoredValues,
): Promise<readonly Exposure[]> {
  if (declaration.type !== 'file') return [];
  const { path } = declaration;
  const state: ExposedFile = {
    file: path,
    subject: `the state \`${path}\` contains`,
    isFolder: false,
  };
  const exposed = [
    ...(exposesSecrets(exports) ? [state] : []),
    ...(await exposedVersion(system, declaration)),
  ];
  const exposures: Exposure[] = [];
  for (const exposedFile of exposed) {
    const tracking = await trackingOf(system, exposedFile.file);
    const exposure = tracking && describe(system, exposedFile, tracking);
    if (exposure !== undefined) exposures.push(exposure);
  }
  return exposures;
}

/** A file with secrets. With `isFolder`, the warning covers its whole folder. */
interface ExposedFile {
  readonly file: string;
  /** The subject and verb of the message. */
  readonly subject: string;
  readonly isFolder: boolean;
}

/** Finds the newest earlier version with secrets. One warning covers the whole history. */
async function exposedVersion(
  system: System,
  { path }: FileState,
): Promise<readonly ExposedFile[]> {
  const { history } = fileBackend(system, path);
  const listed = await history.list();
  for (const serial of listed.ok ? listed.value : []) {
    const versionRead = await history.read(serial);
    if (versionRead.kind !== 'present') continue;
    const file = join(history.location, `${serial}.json`);
    const read = readEnvelope({ path: file, name: file, text: versionRead.text });
    if (read.ok && exposesSecrets(read.value.exports.values()))
      return [
        {
          file,
          subject: `the earlier versions in \`${history.location}\` contain`,
          isFolder: true,
        },
      ];
  }
  return [];
}

const encrypt = 'encrypt the values (`apply --rekey --vault-id LABEL@FILE`)';

function describe(
  system: System,
  { subject, isFolder }: ExposedFile,
  tracking: Tracking,
): Exposure | undefined {
  const fault = `${subject} unencrypted sensitive values`;
  const pronoun = isFolder ? 'them' : 'it';
  const alternative = isFolder ? 'remove them with `state purge`' : encrypt;
  switch (tracking.state) {
    case 'ignored':
      return undefined;
    case 'unknown':
      return {
        isCertain: false,
        message: `${fault} in a Git work tree, and it is unknown whether Git ignores ${pronoun}: ${tracking.reason}`,
        help: `${tracking.help === undefined ? '' : `${tracking.help}; `}make sure that Git ignores ${pronoun}, or ${alternative}`,
      };
    case 'untracked':
      return {
        isCertain: true,
        message: `${fault}, but Git does not ignore ${pronoun}`,
        help: `run \`${ignoreCommand(system, tracking, isFolder)}\`, or ${alternative}`,
      };
    case 'tracked':
      return {
        isCertain: true,
        message: `${fault}, but Git tracks ${pronoun}`,
        help: `run \`${untrackCommand(tracking, isFolder)}\` and \`${ignoreCommand(system, tracking, isFolder)}\`, and replace the secrets that were committed; or ${alternative}`,
      };
  }
}

type InRepository = Extract<Tracking, { readonly root: string }>;

function untrackCommand({ root, path }: InRepository, isFolder: boolean): string {
  const folder = fileWord(join(root, dirname(path)));
  if (isFolder) return `git -C ${folder} rm -r --cached -- .`;
  return `git -C ${folder} rm --cached -- ${shellWord(path.slice(path.lastIndexOf('/') + 1))}`;
}

/**
 * Builds a command that appends a line to the repository's top-level `.gitignore`. It works even if
 * that file does not end with a line break.
 */
function ignoreCommand(system: System, { root, path }: InRepository, isFolder: boolean): string {
  const file = join(root, '.gitignore');
  const read = system.readFile(file);
  const lacksLineBreak = 'bytes' in read && read.bytes.length > 0 && read.bytes.at(-1) !== lineFeed;
  return `printf '${lacksLineBreak ? '\\n' : ''}%s\\n' ${shellWord(patternFor(isFolder ? `${dirname(path)}/` : path))} >> ${fileWord(file)}`;
}

const lineFeed = 10;

/** Returns a `.gitignore` pattern that matches only this path, relative to the repository root. */
function patternFor(path: string): string {
  return `/${path.replace(/[\\*?[]/g, '\\$&').replace(/ $/, '\\ ')}`;
}

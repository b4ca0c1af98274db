/** Explains why Ansible could not read the sources of an inventory. */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { readSource } from '../../inventory/load/read-source.js';
import { findSourceFolders } from '../vars-files/play-settings.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { findEncodingFault } from './encoding-fault.js';
import { fileStart, logDiagnostics } from './log-diagnostics.js';
import type { AnsibleSession, LogEntry } from './session.js';
import { allVarsFiles, findSourceFiles, vaultedFiles } from './source-files.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';

export interface NamedSources {
  /** The arguments of `-i`. */
  readonly sources: readonly string[];
  /** A file with the output of an inventory script. */
  readonly json?: string | undefined;
  readonly playbookDir: string | undefined;
}

export function startOfSources(system: System, { sources, json }: NamedSources): Span {
  return fileStart(system, sources[0] ?? json ?? '');
}

export function playbookFolderOf(
  system: System,
  { settings }: Pick<AnsibleSession, 'settings'>,
  { playbookDir }: NamedSources,
): string {
  return resolve(system.cwd, playbookDir ?? settings.playbookDir ?? '.');
}

export function foldersOf(
  system: System,
  session: Pick<AnsibleSession, 'settings'>,
  request: NamedSources,
): readonly string[] {
  const playbookFolder = playbookFolderOf(system, session, request);
  return [...new Set([...findSourceFolders(system, request.sources), playbookFolder])];
}

/** Ansible does not always report which file it failed on, so the files are searched for the cause. */
export function failureDiagnostics(
  system: System,
  session: Pick<AnsibleSession, 'settings'>,
  request: NamedSources,
  log: readonly LogEntry[],
): Diagnostic[] {
  const span = startOfSources(system, request);
  const signal = log.at(-1)?.signal;
  if (signal !== undefined) {
    const help =
      signal === 'SIGKILL' ? 'check whether the machine has run out of memory' : undefined;
    return [
      diagnostic(
        'import/ansible-failed',
        span,
        `Ansible was ended by ${signal} while it read the sources`,
        { help },
      ),
    ];
  }
  const varsFiles = allVarsFiles(
    openVarsFolders(system, foldersOf(system, session, request), session.settings.varsExtensions),
  );
  const files = [...findSourceFiles(system, request.sources, session.settings).read, ...varsFiles];
  const errors = logDiagnostics(system, log, span).filter(({ severity }) => severity === 'error');
  if (errors.length === 0)
    return [diagnostic('import/ansible-failed', span, 'Ansible failed without a message')];
  const failedFiles = log.flatMap(({ failedFile }) => failedFile ?? []);
  return errors.map((error) => {
    const isLocated = error.span.source !== span.source;
    if (!/no vault secrets|Decryption failed/i.test(error.message)) {
      const [encrypted] = vaultedFiles(system, isLocated ? [error.span.source.path] : failedFiles);
      if (encrypted !== undefined) return contentFault(fileStart(system, encrypted));
      const suspects = failedFiles.length > 0 ? failedFiles : varsFiles;
      const [misencoded] = (isLocated ? [error.span.source.path] : suspects)
        .filter((path) => varsFiles.includes(path))
        .flatMap((path) => findEncodingFault(system, fileStart(system, path), false) ?? []);
      if (misencoded !== undefined) return misencoded;
      return isLocated
        ? error
        : {
            ...error,
            span:
              firstFault(system, suspects, error.message) ??
              fileStart(system, failedFiles[0] ?? span.source.path),
          };
    }
    const vaulted = vaultedFiles(system, isLocated ? [error.span.source.path] : files);
    return vaulted.length === 0 ? error : passwordFault(system, vaulted, error);
  });
}

/** Replaces Ansible's own message, which can quote the decrypted text. */
function contentFault(span: Span): Diagnostic {
  return diagnostic(
    'import/ansible-failed',
    span,
    `Ansible cannot read the encrypted file \`${span.source.name}\``,
    {
      help: 'run `ansible-inventory --list` on the same sources to see the error; its output may contain secrets',
    },
  );
}

function passwordFault(
  system: System,
  paths: readonly string[],
  { message }: Diagnostic,
): Diagnostic {
  const spans = paths.map((path) => fileStart(system, path));
  const names = spans.map(({ source }) => source.name);
  const culprit = spans.find(({ source }) => message.includes(source.name));
  const files = culprit ? [culprit.source.name] : names;
  const reason = /Decryption failed/i.test(message)
    ? 'a vault password is wrong or missing'
    : 'there is no vault password';
  return diagnostic(
    'import/encrypted-file',
    culprit ?? fileStart(system, paths[0] ?? ''),
    `${someNames(files)} ${agreeing(files, 'is', 'are')} encrypted, but ${reason}`,
    { help: 'pass the password with `--vault-password-file`, `--vault-id` or `--ask-vault-pass`' },
  );
}

/** Ansible accepts most keys that are not strings, so they count only if the message is about keys. */
function firstFault(system: System, paths: readonly string[], message: string): Span | undefined {
  const isAboutKeys = /\bkeys?\b/i.test(message);
  return paths
    .filter((path) => /\.ya?ml$/.test(path))
    .flatMap((path) => readSource(system, path).value ?? [])
    .flatMap((source) => {
      const root = parseAnsibleYaml(source);
      if (!root.ok) return root.error;
      const { diagnostics } = parseDocument(source);
      return diagnostics.filter(({ code }) => isAboutKeys && code === 'syntax/key-not-string');
    })
    .find(({ code }) => code !== 'syntax/whole-file-vault')?.span;
}

/** Runs the `credential_process` of a profile in place of the SDK, which leaves it no way to ask a question. */
import type { System } from '../../../base/platform/system.js';

/** Long enough to log in with a browser or a hardware key. */
const maxSeconds = 300;

/** Has the signature of `exec` from `node:child_process`. Errors omit the command line, which may contain a secret. */
export function runCredentialProcess(
  system: System,
  command: string,
  done: (error: Error | undefined, output?: { readonly stdout: string }) => void,
): void {
  const program = { path: '/bin/sh', args: ['-c', command], env: system.env, maxSeconds };
  system
    .machine()
    .secrets.run({ ...program, reportsErrors: true })
    .then((read) => {
      if ('bytes' in read) done(undefined, { stdout: Buffer.from(read.bytes).toString() });
      else done(new Error(`\`credential_process\` failed: ${read.reason}`));
    }, done);
}

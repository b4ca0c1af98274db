/**
 * Lets Ansible read the vault passwords that this process received as pipes, such as
 * `<(pass show ops)` or `/dev/stdin`. The pipes are handed on unread.
 */
import { maxOf } from '../../base/data/arrays.js';
import { overlay, type System } from '../../base/platform/system.js';

const pipePath = /(?<=^|[@, ])\/(?:dev\/stdin|(?:dev|proc\/self)\/fd\/(\d{1,4}))(?=$|,)/g;
const variables = ['ANSIBLE_VAULT_PASSWORD_FILE', 'ANSIBLE_VAULT_IDENTITY_LIST'];

/** Returns a system whose programs inherit the pipes, and Ansible's vault flags for those programs. */
export function passPipes(
  system: System,
  flags: readonly string[],
): { readonly system: System; readonly flags: readonly string[] } {
  const numbers = [...flags, ...variables.map((name) => system.env[name] ?? '')]
    .flatMap((text) => [...text.matchAll(pipePath)])
    .filter(([path]) => system.kindOf(path) !== undefined)
    .map(([, digits = '0']) => Number(digits));
  if (numbers.length === 0) return { system, flags };
  // A program has its own standard input, so ours gets another number there.
  const input = maxOf(numbers, 2) + 1;
  const descriptors = new Map(numbers.map((number) => [number === 0 ? input : number, number]));
  const redirect = (text: string): string =>
    text.replace(pipePath, (path, digits?: string) =>
      Number(digits ?? 0) === 0 ? `/dev/fd/${input}` : path,
    );
  const env = { ...system.env };
  for (const name of variables) if (env[name] !== undefined) env[name] = redirect(env[name]);
  return {
    system: overlay(system, {
      env,
      run: (program, args, options) => system.run(program, args, { ...options, descriptors }),
    }),
    flags: flags.map(redirect),
  };
}

/** Runs a part of the program as a CommonJS module, with code that V8 compiled earlier. */
import { dirname } from 'node:path';

/** A CommonJS module with its `require`. */
export interface ProgramPart {
  readonly path: string;
  readonly requirePart: (id: string) => unknown;
}

export type Script = import('node:vm').Script;

/** Runs a module. V8 compiles the source itself if it rejects `cachedData`. */
export function evaluatePart(
  { path, requirePart }: ProgramPart,
  source: Uint8Array,
  cachedData: Uint8Array | undefined,
): { readonly exports: unknown; readonly script: Script } {
  const vm = process.getBuiltinModule('node:vm');
  const { isAscii } = process.getBuiltinModule('node:buffer');
  const text = Buffer.from(source.buffer, source.byteOffset, source.length).toString(
    isAscii(source) ? 'latin1' : 'utf8',
  );
  // Equivalent to `Module.wrap`, but avoids loading `node:module`, which takes a millisecond.
  const wrapped = `(function (exports, require, module, __filename, __dirname) { ${text}\n});`;
  const script = new vm.Script(wrapped, { filename: path, ...(cachedData && { cachedData }) });
  const module: { exports: unknown } = { exports: {} };
  const run = script.runInThisContext() as (...scope: unknown[]) => void;
  run.call(module.exports, module.exports, requirePart, module, path, dirname(path));
  return { exports: module.exports, script };
}

/** Module hooks that compile TypeScript with esbuild. `typescript.mjs` registers them. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transform, version } from 'esbuild';

const compiled = fileURLToPath(new URL('../.cache/typescript', import.meta.url));

/** Resolves `./name.js` to `./name.ts`, as TypeScript does. */
export function resolve(specifier, context, nextResolve) {
  const source = specifier.replace(/^([./].*)\.js$/, '$1.ts');
  const isTypeScript = source !== specifier && existsSync(new URL(source, context.parentURL));
  return nextResolve(isTypeScript ? source : specifier, context);
}

export async function load(url, context, nextLoad) {
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  return { format: 'module', source: await compile(fileURLToPath(url)), shortCircuit: true };
}

/** Every test worker needs the same files, so the result is kept for as long as the source is the same. */
async function compile(sourcefile) {
  const source = readFileSync(sourcefile);
  const header = `/*${digest(source)} ${version}*/`;
  const kept = join(compiled, digest(sourcefile));
  const earlier = existsSync(kept) ? readFileSync(kept, 'utf8') : '';
  if (earlier.startsWith(header)) return earlier.slice(header.length);
  const options = { loader: 'ts', sourcefile, sourcemap: 'inline', sourcesContent: false };
  const { code } = await transform(source, options);
  try {
    mkdirSync(compiled, { recursive: true });
    writeFileSync(`${kept}.${process.pid}`, header + code);
    renameSync(`${kept}.${process.pid}`, kept);
  } catch {
    // A checkout that cannot be written to only compiles again.
  }
  return code;
}

function digest(content) {
  return createHash('sha1').update(content).digest('hex');
}

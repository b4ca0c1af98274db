/** Module hooks that compile TypeScript with esbuild. `typescript.mjs` registers them. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';

/** Resolves `./name.js` to `./name.ts`, as TypeScript does. */
export function resolve(specifier, context, nextResolve) {
  const source = specifier.replace(/^([./].*)\.js$/, '$1.ts');
  const isTypeScript = source !== specifier && existsSync(new URL(source, context.parentURL));
  return nextResolve(isTypeScript ? source : specifier, context);
}

export async function load(url, context, nextLoad) {
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const { code } = await transform(readFileSync(sourcefile), {
    loader: 'ts',
    sourcefile,
    sourcemap: 'inline',
    sourcesContent: false,
  });
  return { format: 'module', source: code, shortCircuit: true };
}

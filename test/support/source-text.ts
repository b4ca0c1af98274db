/** Reads imports and calls from the text of source files, for the test of the architecture. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../src/', import.meta.url));

/** Returns the names of the variadic built-in functions that a source calls with a spread argument. */
export function spreadCalls(source: string): readonly string[] {
  const tokens =
    /'(?:[^'\\\n]|\\.)*'|\b(push|unshift|splice|Math\.max|Math\.min|fromCharCode|fromCodePoint)\(|\.{3}|[()[\]{}]/g;
  const calls: string[] = [];
  // One entry for each open bracket: the name of the built-in function, if the bracket starts its arguments.
  const brackets: (string | undefined)[] = [];
  for (const [token, name] of source.matchAll(tokens)) {
    const callee = brackets.at(-1);
    if (name !== undefined || '([{'.includes(token)) brackets.push(name);
    else if (')]}'.includes(token)) brackets.pop();
    else if (token === '...' && callee !== undefined) calls.push(callee);
  }
  return calls;
}

export function sourcesIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name) && !name.endsWith('.d.ts'))
    .map((name) => join(folder, name));
}

/** Lists the static imports, late imports and Node built-ins of a source file. */
export function importsOf(text: string): readonly string[] {
  const uses = text
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
    .matchAll(
      /^(?:import|export|\}) .*from '([^']+)'|(?:import|require\w*)\(\s*'([^']+)'|(?:lazyPackage|getBuiltinModule)\(\s*'([^']+)'/gm,
    );
  return Array.from(uses, ([, imported, required, late]) => imported ?? required ?? late ?? '');
}

/** Finds the import cycles in a folder, and returns the path of each. */
export function importCycles(folder: string): readonly string[] {
  const sources = new Set(sourcesIn(folder));
  const cycles: string[] = [];
  const done = new Set<string>();
  const way: string[] = [];
  const visit = (file: string): void => {
    if (done.has(file)) return;
    const start = way.indexOf(file);
    if (start >= 0) {
      const round = [...way.slice(start), file].map((name) => relative(folder, name));
      cycles.push(round.join(' → '));
      return;
    }
    way.push(file);
    for (const to of importsOf(readFileSync(file, 'utf8'))) {
      const target = resolve(dirname(file), to).replace(/\.js$/, '');
      for (const name of [`${target}.ts`, `${target}.tsx`]) if (sources.has(name)) visit(name);
    }
    way.pop();
    done.add(file);
  };
  for (const file of sources) visit(file);
  return cycles;
}

/** Each name that a file imports or re-exports, with the file that it comes from and its name here. */
export function namedImportsOf(
  file: string,
): readonly { name: string; local: string; to: string }[] {
  const statements = code(file).matchAll(
    /^(?:import|export) (?:type )?\{([^}]*)\} from '(\.[^']+)'/gm,
  );
  return [...statements].flatMap(([, names = '', path = '']) => {
    const to = join(dirname(file), path).replace(/\.js$/, '.ts');
    return Array.from(
      names.matchAll(/(?:type )?(\w+)(?: as (\w+))?/g),
      ([, name = '', local = name]) => ({ name, local, to }),
    );
  });
}

/** The text of a file in `src/`, without its comments. */
export function code(file: string): string {
  return readFileSync(join(root, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
}

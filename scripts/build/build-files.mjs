/**
 * Helpers for all parts of the build: project paths, common esbuild options, and writing generated
 * files.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = process.argv[2] ?? fileURLToPath(new URL('../..', import.meta.url));

/** Resolves a path relative to the project root. */
export const fromRoot = (...parts) => join(root, ...parts);

/** Imports a development dependency, or throws an error that explains how to install it. */
export async function importOrExplain(name) {
  try {
    return await import(name);
  } catch {
    throw new Error(
      `the package ${name} is not installed: run \`npm ci\` (with development dependencies)`,
    );
  }
}

/** esbuild's options that all bundles share. */
export function common() {
  return {
    absWorkingDir: root,
    bundle: true,
    platform: 'node',
    target: 'node20.19',
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
    write: false,
  };
}

/**
 * Replaces a file atomically, so that a concurrent reader sees either the old or the new content.
 */
export function writeIfChanged(path, text) {
  if (existsSync(path) && readFileSync(path, 'utf8') === text) return;
  mkdirSync(dirname(path), { recursive: true });
  const scratch = `${path}.${process.pid}.new`;
  writeFileSync(scratch, text);
  renameSync(scratch, path);
}

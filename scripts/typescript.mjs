/**
 * `node --import ./scripts/typescript.mjs` lets Node.js import the TypeScript sources. Unlike tsx,
 * it does not wrap every function to preserve its name, which slows the tests by a quarter.
 */
import { register } from 'node:module';

process.setSourceMapsEnabled(true);
register('./typescript-hooks.mjs', import.meta.url);

// Mocha prefers `require` if this feature is present, but `require` bypasses the hooks.
Object.defineProperty(process.features, 'require_module', { value: false });

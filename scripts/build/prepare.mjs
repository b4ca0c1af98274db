/**
 * npm's `prepare` script: runs the build. For a global install from the repository (`npm install -g git+…`, or as a pre-commit hook),
 * npm clones it but does not install the development dependencies in the clone, so this script installs them first.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

// The executable checks the version of Node.js first, even before it is built.
const { stderr } = spawnSync(process.execPath, [`${root}bin/inventory-script`, '--version'], {
  encoding: 'utf8',
  env: { ...process.env, INVENTORY_SCRIPT_CACHE: '0' },
});
if (stderr.includes('is not supported')) {
  process.stderr.write(stderr);
  process.exit(1);
}

if (!isInstalled('esbuild')) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--include=dev', '--no-audit', '--no-fund'], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit'],
    env: {
      ...process.env,
      npm_config_global: 'false',
      npm_config_location: 'project',
      npm_config_prefix: '',
    },
  });
}
await import('./build.mjs');

function isInstalled(name) {
  try {
    import.meta.resolve(name);
    return true;
  } catch {
    return false;
  }
}

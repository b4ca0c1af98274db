/**
 * Installs external test tools up front, before the test files run in parallel. These include several versions of
 * ansible-core, an S3 server, Emacs, Neovim and Chromium. Missing tools are reported on stderr, and the tests that need them fail. A
 * test file that is run on its own, or only for releases, installs the tools it needs.
 */
import { findAnsibles, findCores } from './ansible-core.mjs';
import { findAnsibleLint } from './ansible-lint.mjs';
import { findChromium } from './chromium.mjs';
import { findEmacs } from './emacs.mjs';
import { findNeovim, findRecentNeovim } from './neovim.mjs';
import { findOpenSsh } from './openssh.mjs';
import { findOtherNodes } from './other-nodes.mjs';
import { findPythonCheckers } from './python-checkers.mjs';
import { findGalaxyImporter } from './python-tools.mjs';
import { findS3Server } from './s3-server.mjs';
import { findEc2Tools, findTofu } from './source-tools.mjs';
import { findExtensionTools } from './vscode-tools.mjs';

const tools = {
  'ansible-core': () => findAnsibles(),
  'ansible-core 2.16 and 2.18': () => findCores(['2.16', '2.18']),
  'ansible-lint': () => findAnsibleLint(),
  'galaxy-importer': () => findGalaxyImporter(),
  'ruff and mypy': () => findPythonCheckers(),
  'an S3 server': () => findS3Server(),
  'aws_ec2 and moto': () => findEc2Tools(),
  OpenTofu: () => findTofu(),
  OpenSSH: () => findOpenSsh(),
  'other versions of Node.js': () => findOtherNodes(),
  Neovim: () => findNeovim(),
  vsce: () => findExtensionTools(),
  'Neovim 0.11': () => findRecentNeovim(),
  Emacs: () => findEmacs(),
  Chromium: () => findChromium(),
};

await Promise.all(
  Object.entries(tools).map(async ([name, find]) => {
    try {
      await find();
    } catch (error) {
      process.stderr.write(`${name}: ${error.message}\n`);
    }
  }),
);

/**
 * Every mocha process loads this first, so that no test depends on what the machine has installed or
 * configured. It replaces the environment, the home, the PATH and the umask, which child processes
 * inherit, and hides the machine's Ansible from the code that runs in this process.
 */
import { homedir } from 'node:os';
import { useRelayForGit } from '../git-relay.js';
import { createHome } from './home.js';
import { hideMachineFiles } from './machine-files.js';
import { createSearchPath } from './search-path.js';
import { fixedVariables, isKept } from './variables.js';

const replaced = { HOME: createHome(homedir()), PATH: createSearchPath() };
for (const name of Object.keys(process.env))
  if (!isKept(name)) Reflect.deleteProperty(process.env, name);
Object.assign(process.env, fixedVariables, replaced);
process.umask(0o022);
useRelayForGit();
hideMachineFiles();

/** Exits with 0 if any environment needs ansible-core, so that a job installs it only then. */
import { findFormats } from './inputs.mjs';

process.exitCode = (await findFormats()).needsAnsible ? 0 : 1;

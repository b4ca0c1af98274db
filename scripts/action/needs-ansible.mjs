/** Exits with 0 if the job needs ansible-core, so that `templates/gitlab.yml` installs it only then. */
import { isOrdinary } from './inputs.mjs';

process.exitCode = isOrdinary ? 0 : 1;

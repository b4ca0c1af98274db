/**
 * Decides whether a renamed `src` may make a task write another file. If the `dest` of `copy` or `template` is a
 * folder, the file is named after its source, and only the host knows whether `/srv/app` is a folder. So it may, unless
 * the destination plainly is a file.
 */
import { posix } from 'node:path';
import type { Call } from '../../../analysis/catalog/model.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import type { Both } from '../../model/both.js';

/** False if the name of the source stays, or does not matter. */
export function mayRenameFile(calls: Both<Call>): boolean {
  const [old] = calls.old.files;
  const [current] = calls.new.files;
  if (old?.source === undefined || current?.source === undefined) return false;
  // The path of a file from a folder already ends with its name.
  if (old.path !== current.path || copiesFolder(calls.old) || copiesFolder(calls.new)) return false;
  const names = [old.source, current.source].map((path) => posix.basename(path));
  return names[0] !== names[1] && !names.some((name) => isFile(current.path, name));
}

function copiesFolder({ args }: Call): boolean {
  return textOfArgument(args.get('src'))?.endsWith('/') === true;
}

/** A path in a folder that holds only files, such as `/usr/bin/app` or `/etc/sudoers.d/app`. */
const inFolderOfFiles = /(?:\.d|\/s?bin|\/etc\/(?:default|sysconfig|cron\.\w+))\/[^/]+$/;

const endOfFile = /\.(?:conf|cfg|cnf|ini|json|ya?ml|toml|xml|txt|html|sh|py|pem|crt|key|service)$/;

/**
 * Whether `dest` plainly is a file, as `/etc/app.conf` is. A dot alone says nothing, as `/srv/example.com` shows. A
 * source such as `motd.j2` implies a file too, because nobody wants that name on the host.
 */
function isFile(dest: string, source: string): boolean {
  const extension = posix.extname(source);
  return (
    extension === '.j2' ||
    posix.basename(dest) === source ||
    (/^\.[a-z]/i.test(extension) && dest.endsWith(extension)) ||
    endOfFile.test(dest) ||
    inFolderOfFiles.test(dest)
  );
}

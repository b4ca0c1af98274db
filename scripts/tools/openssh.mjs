/**
 * Finds OpenSSH for tests. The server is always unpacked from Debian packages into `.cache/openssh/`,
 * with nss_wrapper, which gives it users of its own. That changes nothing on the machine.
 */
import { debianPackages } from './debian-packages.mjs';
import { unpackOnce } from './package-tools.mjs';

/** The folder with the unpacked client, server and libraries. Rejects if they are not available. */
export function findOpenSsh() {
  return unpackOnce('openssh', async () => [
    ...['openssh-client', 'openssh-server', 'libnss-wrapper'],
    ...(await debianPackages('openssh-server')).filter((name) => name.startsWith('lib')),
  ]);
}

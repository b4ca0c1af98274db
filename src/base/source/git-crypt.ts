/** Recognizes the files that git-crypt has encrypted. Nothing here can decrypt them. */

export const gitCryptHeader = '\0GITCRYPT\0';

export const unlockHelp =
  '`git-crypt unlock` decrypts it in the working tree, but not for a comparison with a revision';

export function isGitCrypt(bytes: Uint8Array): boolean {
  return (
    bytes[0] === 0 &&
    Buffer.from(bytes.subarray(0, gitCryptHeader.length)).toString() === gitCryptHeader
  );
}

/** Tells by its name that a file is an image, an archive or a program, so that a search for text need not read it. */

const binaryEnding =
  /\.(?:png|jpe?g|gif|ico|svg|pdf|t?gz|xz|bz2|zip|tar|rpm|deb|iso|img|jar|exe|dll|so(?:\.\d+)*|pyc|woff2?|ttf)$/i;

export function hasBinaryName(path: string): boolean {
  return binaryEnding.test(path);
}

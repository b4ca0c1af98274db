/** The most bytes that the path of a Unix socket can have on this machine. */
export const maxSocketPath: number = process.platform === 'linux' ? 107 : 103;

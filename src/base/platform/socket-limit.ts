/** The most bytes that the path of a Unix socket can have on this machine. */
export const maxSocketPath: number = process.platform === 'linux' ? 107 : 103;

/** The most that an ssh control socket can have. While ssh creates it, it adds a dot and 16 random characters. */
export const maxLastingPath: number = maxSocketPath - 17;

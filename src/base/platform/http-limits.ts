/** The limit of HTTP, apart from the client, which loads late. */

/** Larger responses are rejected. */
export const maxResponseBytes = 64 * 1024 * 1024;

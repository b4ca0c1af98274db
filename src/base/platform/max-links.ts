/** How many symbolic links are followed before they count as a cycle, as in Linux. */
export const maxLinks = 40;

/** Whether a string is an HTTP or HTTPS URL without a user name, query or fragment. */
export function isHttpUrl(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, username, search, hash } = new URL(text);
  return (
    (protocol === 'https:' || protocol === 'http:') &&
    username === '' &&
    search === '' &&
    hash === ''
  );
}

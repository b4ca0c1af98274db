/**
 * Turns a request into one that goes through a proxy.
 * Loads late: only requests through a proxy need the library.
 */
import type { RequestOptions } from 'node:https';
import { checkServerIdentity } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { HttpsProxyAgent } from 'https-proxy-agent';

/** HTTPS goes through a tunnel, so that the proxy sees no header. Plain HTTP is handed to the proxy. */
export function routeThroughProxy(
  proxy: string,
  url: URL,
  options: RequestOptions,
): RequestOptions {
  const { ca, signal } = options;
  if (url.protocol === 'https:')
    return {
      ...options,
      agent: new HttpsProxyAgent(proxy, { ca, signal }),
      // In a tunnel, Node.js would compare the certificate of an IP address with `localhost`.
      checkServerIdentity: (_, certificate) =>
        checkServerIdentity(url.hostname.replace(/^\[|\]$/g, ''), certificate),
    };
  const { protocol, hostname, port, auth } = urlToHttpOptions(new URL(proxy));
  const login = auth && { 'proxy-authorization': `Basic ${Buffer.from(auth).toString('base64')}` };
  const headers = Object.assign({ host: url.host }, options.headers, login);
  return { ...options, protocol, hostname, port, path: url.href, headers };
}

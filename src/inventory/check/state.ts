/** Checks that the `state` section names a valid location. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions } from '../model/inventory.js';
import { checkLocal } from '../model/local-path.js';
import { stateDeclarationOf } from '../state/declaration.js';
import { writeName } from '../../formats/yaml/advice.js';
import { isHttpUrl } from '../../base/text/http-url.js';

/** `file` is the entry file, the only one that may have this section. */
export function checkState(file: FileDefinitions | undefined): Diagnostic[] {
  const { state } = file ?? {};
  if (file === undefined || state === undefined) return [];
  if (state.type !== 's3') {
    if (state.file === undefined) return [];
    const urls = checkLocal(state.file);
    const declared = stateDeclarationOf(file, state);
    if (urls.length > 0 || declared === undefined || declared.type === 's3') return urls;
    if (![file.path, state.source.link?.target].includes(declared.path)) return urls;
    return [
      diagnostic('check/state', state.file.span, 'the state would overwrite the inventory itself', {
        help: 'choose another `file` for the state',
      }),
    ];
  }
  const { bucket, key, endpoint } = state;
  const diagnostics: Diagnostic[] = [];
  if (!/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(bucket.value) || bucket.value.includes('..')) {
    diagnostics.push(
      diagnostic('check/state', bucket.span, `\`${bucket.value}\` is not a valid bucket name`, {
        help: 'write only the name: lowercase letters, digits, `-` and `.`',
      }),
    );
  }
  const parts = key.value.split('/');
  const usable = parts.filter((part) => part !== '' && part !== '.' && part !== '..');
  if (usable.length < parts.length) {
    diagnostics.push(
      diagnostic(
        'check/state',
        key.span,
        `\`${key.value}\` is not a valid S3 key: a path segment is empty, \`.\` or \`..\``,
        {
          help:
            usable.length === 0
              ? 'write a key such as `network/state.json`'
              : writeName(key.value, usable.join('/')),
        },
      ),
    );
  }
  if (endpoint !== undefined && !isHttpUrl(endpoint.value)) {
    diagnostics.push(
      diagnostic(
        'check/state',
        endpoint.span,
        `\`${endpoint.value}\` is not a valid endpoint URL`,
        {
          help: 'write it as `https://HOST` or `http://HOST:PORT`',
        },
      ),
    );
  }
  return diagnostics;
}

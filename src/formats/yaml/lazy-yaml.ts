/**
 * Loads `yaml` on demand. It is needed only to write YAML or to explain why js-yaml rejects a file.
 */
import { lazyPackage } from '../../base/platform/lazy-package.js';

/** The part of the `yaml` package that the syntax layer uses. */
type YamlLibrary = typeof import('yaml');

/** The `yaml` package, loaded at the first call. */
export const loadYaml = lazyPackage('yaml') as () => YamlLibrary;

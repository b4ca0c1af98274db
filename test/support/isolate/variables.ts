/** The environment of the tests. A variable that is not named here does not reach them. */

const kept = {
  testOptions:
    /^(?:SEED|HEAP|FAULT_STEPS|UPDATE_GOLDEN|ALL_\w+|LAW_CACHE|YAML_SERVER|[A-Z]+_(?:PROJECTS|CASES|RUNS))$/,
  testRunners: /^(?:FOUND_ANSIBLES|MOCHA_\w+|NODE_V8_COVERAGE|_*STRYKER_\w+)$/,
  installedPrograms: /^(?:TMPDIR|LD_LIBRARY_PATH|PYENV_ROOT|(?:ASDF|MISE)_\w+)$/,
  packageManagers: /^(?:PIP|UV|CONDA|MAMBA|npm_config)_|^CONDARC$/i,
  certificates:
    /^(?:SSL_CERT_(?:FILE|DIR)|(?:REQUESTS|CURL)_CA_BUNDLE|(?:NODE_EXTRA|DOWNLOAD)_CA_CERTS)$/,
  proxies: /^https?_proxy$/i,
};

export function isKept(name: string): boolean {
  return Object.values(kept).some((pattern) => pattern.test(name));
}

/** Downloads may need a proxy, but the servers that tests start are reached directly. */
const direct = [
  ...new Set([
    'localhost',
    '127.0.0.1',
    '::1',
    ...(process.env.no_proxy ?? process.env.NO_PROXY ?? '').split(','),
  ]),
]
  .filter((host) => host !== '')
  .join();

export const fixedVariables = {
  LANG: 'C.UTF-8',
  TZ: 'UTC',
  // No test asks a cloud's metadata service for credentials, unless it names a mock of its own.
  AWS_EC2_METADATA_DISABLED: 'true',
  NO_PROXY: direct,
  no_proxy: direct,
};

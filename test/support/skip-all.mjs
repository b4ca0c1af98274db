/** Reports all tests as skipped. `scripts/test.mjs` loads it if the machine cannot provide the throw-away host. */
export const mochaHooks = {
  beforeAll() {
    this.skip();
  },
};

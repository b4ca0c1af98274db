/** What `lint` says about variables files that a typed inventory overrides. */

/** Computes a value once for each key. */

/** A `Map` or a `WeakMap`. */
interface Cache<Key, Value> {
  get(key: Key): Value | undefined;
  has(key: Key): boolean;
  set(key: Key, value: Value): unknown;
}

/** Returns the cached value for `key`, computing it if necessary. `undefined` is cached too. */
export function memo<Key, Value>(
  cache: Cache<Key, Value>,
  key: Key,
  compute: (key: Key) => NoInfer<Value>,
): Value {
  const cached = cache.get(key);
  if (cached !== undefined || cache.has(key)) return cached as Value;
  const value = compute(key);
  cache.set(key, value);
  return value;
}

/** A function that computes its result once for each object, and keeps it as long as the object lives. */
export function oncePerObject<Key extends object, Value>(
  compute: (key: Key) => Value,
): (key: Key) => Value {
  const cache = new WeakMap<Key, Value>();
  return (key) => memo(cache, key, compute);
}

/** Returns a function that computes its result when it is first called. */
export function once<T>(compute: () => T): () => T {
  let result: { readonly value: T } | undefined;
  return () => (result ??= { value: compute() }).value;
}

/** Keeps the result for each key, such as the name of a variable, as long as the returned function lives. */
export function oncePerKey<Value>(compute: (key: string) => Value): (key: string) => Value {
  const cache = new Map<string, Value>();
  return (key) => memo(cache, key, compute);
}

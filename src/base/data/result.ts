/**
 * The result of a step that either gives a value or fails. A step that gives a usable value beside
 * its diagnostics returns an `Outcome` instead.
 */
export type Result<T, E = string> = Success<T> | Failure<E>;

interface Success<T> {
  readonly ok: true;
  readonly value: T;
}

export interface Failure<E = string> {
  readonly ok: false;
  readonly error: E;
}

export function ok<T>(value: T): Success<T> {
  return { ok: true, value };
}

export function fail<E>(error: E): Failure<E> {
  return { ok: false, error };
}

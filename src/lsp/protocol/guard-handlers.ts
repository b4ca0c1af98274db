/**
 * Catches exceptions thrown by handlers. Otherwise the protocol library would send the editor their
 * messages, which may quote secrets.
 */
import { ErrorCodes, ResponseError } from 'vscode-languageserver/node';

type Handler = (...args: unknown[]) => unknown;
type CrashListener = (error: unknown) => void;

/** Returns a handler that passes exceptions to `onCrash` and responds with an error that has no details. */
function guardHandler(handler: Handler, onCrash: CrashListener): Handler {
  const fail = (error: unknown): ResponseError => {
    onCrash(error);
    return new ResponseError(
      ErrorCodes.InternalError,
      'internal error in inventory-script; see the log of the language server',
    );
  };
  return (...args) => {
    try {
      const result = handler(...args);
      return result instanceof Promise ? result.catch(fail) : result;
    } catch (error) {
      return fail(error);
    }
  };
}

/**
 * Returns a view of `emitter` that guards every handler registered through a method such as `onHover` or
 * `languages.inlayHint.on`. The library has no hook for this, and a proxy also covers features that are added later.
 */
export function guardHandlers<T extends object>(emitter: T, onCrash: CrashListener): T {
  const guard = (argument: unknown): unknown =>
    isFunction(argument) ? guardHandler(argument, onCrash) : argument;
  return new Proxy(emitter, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member === 'object' && member !== null) return guardHandlers(member, onCrash);
      if (!isFunction(member)) return member;
      return /^on(?:[A-Z]|$)/.test(String(name))
        ? (...args: unknown[]) => member.apply(target, args.map(guard))
        : member.bind(target);
    },
  });
}

function isFunction(value: unknown): value is Handler {
  return typeof value === 'function';
}

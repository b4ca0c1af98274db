/** The syntax tree of expressions and templates. Every node has its position in the source text. */
import type { Span } from './error.js';

export interface CallArguments {
  readonly positional: readonly Node[];
  readonly named: readonly { readonly name: string; readonly value: Node }[];
  readonly star: Node | undefined;
  readonly starStar: Node | undefined;
}

export const noCallArguments: CallArguments = {
  positional: [],
  named: [],
  star: undefined,
  starStar: undefined,
};

export type BinaryOperator = '+' | '-' | '*' | '/' | '//' | '%' | '**';
export type CompareOperator = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in';

export type Node = Span &
  (
    | { readonly type: 'constant'; readonly value: null | boolean | bigint | number | string }
    | { readonly type: 'name'; readonly name: string }
    | { readonly type: 'list' | 'tuple'; readonly items: readonly Node[] }
    | {
        readonly type: 'dict';
        readonly pairs: readonly { readonly key: Node; readonly value: Node }[];
      }
    | { readonly type: 'attribute'; readonly object: Node; readonly name: string }
    | { readonly type: 'item'; readonly object: Node; readonly key: Node }
    | {
        readonly type: 'slice';
        readonly object: Node;
        readonly from: Node | undefined;
        readonly to: Node | undefined;
        readonly step: Node | undefined;
      }
    | { readonly type: 'call'; readonly callee: Node; readonly args: CallArguments }
    | {
        readonly type: 'filter' | 'test';
        readonly value: Node;
        readonly name: string;
        readonly nameSpan: Span;
        readonly args: CallArguments;
      }
    | { readonly type: 'unary'; readonly operator: '-' | '+' | 'not'; readonly operand: Node }
    | {
        readonly type: 'binary';
        readonly operator: BinaryOperator;
        readonly left: Node;
        readonly right: Node;
      }
    | {
        readonly type: 'logic';
        readonly operator: 'and' | 'or';
        readonly left: Node;
        readonly right: Node;
      }
    | {
        readonly type: 'compare';
        readonly first: Node;
        readonly rest: readonly { readonly operator: CompareOperator; readonly operand: Node }[];
      }
    | { readonly type: 'concat'; readonly parts: readonly Node[] }
    | {
        readonly type: 'conditional';
        readonly test: Node;
        readonly then: Node;
        readonly otherwise: Node | undefined;
      }
  );

export interface Branch {
  readonly test: Node | undefined;
  readonly body: readonly Statement[];
}

export type Statement =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'output'; readonly value: Node }
  | { readonly type: 'if'; readonly branches: readonly Branch[] }
  | {
      readonly type: 'for';
      readonly targets: Target;
      readonly iterable: Node;
      readonly condition: Node | undefined;
      readonly body: readonly Statement[];
      readonly otherwise: readonly Statement[] | undefined;
    }
  | { readonly type: 'set'; readonly targets: Target; readonly value: Node }
  | { readonly type: 'set block'; readonly name: string; readonly body: readonly Statement[] }
  | { readonly type: 'of file'; readonly statement: FileStatement };

export interface Parameter {
  readonly name: string;
  readonly fallback?: Node;
}

/** The statements that only a template file may have. */
export type FileStatement =
  | {
      readonly type: 'set attribute';
      readonly object: Node;
      readonly name: string;
      readonly value: Node;
    }
  | {
      readonly type: 'macro' | 'block';
      readonly name: string;
      readonly parameters: readonly Parameter[];
      readonly body: readonly Statement[];
    }
  | {
      readonly type: 'with';
      /** The names that it binds, each with its value as `fallback`. */
      readonly parameters: readonly Required<Parameter>[];
      readonly body: readonly Statement[];
    }
  | {
      /** It is parsed, but not rendered. */
      readonly type: 'call';
      readonly parameters: readonly Parameter[];
      /** The call of the macro that gets the body as `caller`. */
      readonly call: Node;
      readonly body: readonly Statement[];
    }
  | { readonly type: 'include'; readonly file: Node; readonly ignoresMissing: boolean }
  | { readonly type: 'extends'; readonly file: Node }
  | {
      readonly type: 'import';
      readonly file: Node;
      /** Unless it is imported `with context`, a file sees no variables. */
      readonly hasContext: boolean;
      /** Without a `name`, the alias stands for the whole file. */
      readonly names: readonly { readonly name?: string; readonly alias: string }[];
    };

/** The target of a `for` or `set`: a single name, or several names that unpack a sequence. */
export interface Target extends Span {
  readonly names: readonly string[];
  readonly unpack: boolean;
}

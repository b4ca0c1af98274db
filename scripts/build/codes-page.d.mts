export function codesPage<Code extends string>(
  codes: Readonly<Record<Code, { readonly severity: string }>>,
  catalogue: {
    describeSeverity(code: Code): string;
    markdownOfCode(code: Code): string;
    anchorOfCode(code: Code): string;
  },
): string;

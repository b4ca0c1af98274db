export const netboxTokens: { readonly admin: string; readonly deviceReader: string };

export interface Netbox {
  readonly url: string;
  sql(statement: string): Promise<void>;
  stop(): Promise<void>;
}

export function startNetbox(): Promise<Netbox>;

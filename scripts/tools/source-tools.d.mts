export interface Ec2 {
  readonly url: string;
  readonly env: Readonly<Record<string, string>>;
  readonly createAccounts: (file: string, profiles: readonly string[]) => Promise<string[]>;
  readonly launchInstances: (
    groups: readonly (readonly [count: number, labels: Readonly<Record<string, string>>])[],
  ) => Promise<string[]>;
  readonly stop: () => Promise<void>;
}

export function startEc2(): Promise<Ec2>;
export function findTofu(): Promise<string>;

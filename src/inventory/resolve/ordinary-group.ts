/** A group as Ansible has read it from an inventory in its own formats. */
export interface OrdinaryGroup {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
  readonly depth: number;
  readonly priority: number;
}

/** Help for a line of an INI inventory, such as `web1 ansible_host=192.0.2.1`. It quotes no value. */
export function iniHostHelp(line: string): string | undefined {
  const [, host, variable] = /^([\w.:[\]-]+) +(\w+)=/.exec(line) ?? [];
  return host === undefined || variable === undefined
    ? undefined
    : `write \`name: ${host}\`, and put the variables below \`vars\`, as in \`vars: {${variable}: …}\``;
}

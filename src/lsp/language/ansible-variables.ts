/** The variables that tell Ansible how to work with a host. */

interface AnsibleVariable {
  readonly description: string;
  /** Common values, as YAML. Others may be valid too. */
  readonly values?: readonly string[];
}

export const ansibleVariables: ReadonlyMap<string, AnsibleVariable> = new Map(
  Object.entries({
    ansible_connection: {
      description: 'The connection plugin that reaches the host.',
      values: [
        'ssh',
        'local',
        'winrm',
        'psrp',
        'ansible.netcommon.network_cli',
        'ansible.netcommon.httpapi',
        'community.docker.docker',
      ],
    },
    ansible_host: {
      description: 'The name or address to connect to, if it differs from the name of the host.',
    },
    ansible_port: { description: 'The port to connect to.' },
    ansible_user: { description: 'The user to log in as.' },
    ansible_password: { description: 'The password to log in with. Encrypt it with `!vault`.' },
    ansible_ssh_private_key_file: { description: 'The private key for ssh.' },
    ansible_ssh_common_args: {
      description: 'Arguments that are added to every ssh, scp and sftp command.',
    },
    ansible_ssh_extra_args: { description: 'Arguments that are added to ssh commands only.' },
    ansible_scp_extra_args: { description: 'Arguments that are added to scp commands only.' },
    ansible_sftp_extra_args: { description: 'Arguments that are added to sftp commands only.' },
    ansible_ssh_executable: { description: 'The ssh program to run.' },
    ansible_ssh_timeout: { description: 'How many seconds to wait for an ssh connection.' },
    ansible_ssh_retries: { description: 'How often to retry a failed ssh connection.' },
    ansible_host_key_checking: {
      description: 'Whether ssh verifies the key of the host.',
      values: ['true', 'false'],
    },
    ansible_pipelining: {
      description: 'Whether modules run without being copied to a file on the host first.',
      values: ['true', 'false'],
    },
    ansible_become: {
      description: 'Whether tasks run as another user.',
      values: ['true', 'false'],
    },
    ansible_become_method: {
      description: 'How to become another user.',
      values: ['sudo', 'su', 'runas', 'community.general.doas', 'ansible.netcommon.enable'],
    },
    ansible_become_user: { description: 'The user to become; usually root by default.' },
    ansible_become_password: {
      description: 'The password for becoming another user. Encrypt it with `!vault`.',
    },
    ansible_become_exe: { description: 'The executable for privilege escalation, such as sudo.' },
    ansible_become_flags: { description: 'The flags for the privilege escalation command.' },
    ansible_python_interpreter: {
      description: 'The Python that runs modules on the host.',
      values: ['auto', 'auto_silent', '/usr/bin/python3'],
    },
    ansible_shell_type: {
      description: 'The kind of shell on the host.',
      values: ['sh', 'powershell', 'cmd'],
    },
    ansible_shell_executable: {
      description: 'The shell that runs commands on the host; `/bin/sh` by default.',
    },
    ansible_remote_tmp: { description: 'The directory for temporary files on the host.' },
    ansible_network_os: {
      description: 'The platform of a network device, such as `cisco.ios.ios`.',
    },
    ansible_winrm_transport: {
      description: 'The authentication method for WinRM.',
      values: ['ntlm', 'kerberos', 'credssp', 'certificate', 'basic'],
    },
    ansible_winrm_server_cert_validation: {
      description: 'Whether WinRM verifies the certificate of the host.',
      values: ['validate', 'ignore'],
    },
  }),
);

# The lists that the tasks loop over, created from the definition of the current `service` (an item of
# `inventory_services`, whose `definition` names the variable with its components).
#
# The tasks read these variables with `lookup('ansible.builtin.vars', …)` instead of `{{ … }}`. Text that the inventory
# marks as unsafe, such as an inline template, must reach the tasks unchanged, and ansible-core up to 2.18 loses that mark
# in an expression without a lookup.

# The prefix of every path; empty for the host's own file system.
apply_root: "{{ apply_prefix | regex_replace('/+$', '') }}"

# All files: [{component, path, template, sensitive, owner?, group?, mode?, selinux?}]
apply_files: >-
  {%- set components = lookup('ansible.builtin.vars', service.definition) -%}
  {%- set ns = namespace(files=[]) -%}
  {%- for name, config in components['configs'].items() -%}
    {%- set ns.files = ns.files + [dict(config, component='config.' ~ name)] -%}
  {%- endfor -%}
  {%- for name, process in components['processes'].items() -%}
    {%- if 'unit_file' in process -%}
      {%- set ns.files = ns.files + [dict(process.unit_file, component='process.' ~ name ~ '.unit_file')] -%}
    {%- endif -%}
    {%- for override, config in (process.overrides | default({})).items() -%}
      {%- set ns.files = ns.files + [dict(config, component='process.' ~ name ~ '.' ~ override)] -%}
    {%- endfor -%}
  {%- endfor -%}
  {{- ns.files -}}

# All packages: [{component, type, package, version?, manager?, spec, module}]; `spec` is the argument for
# the package manager, `module` installs it: dnf, yum, apt, or none if the host has no such package manager.
apply_packages: >-
  {%- set ns = namespace(packages=[]) -%}
  {%- for name, binary in lookup('ansible.builtin.vars', service.definition)['binaries'].items() -%}
    {%- set deb = binary.type == 'deb' -%}
    {%- set fits = apply_package_manager in (['apt'] if deb else ['dnf', 'dnf5', 'yum']) -%}
    {%- set ns.packages = ns.packages + [dict(
      binary,
      component='binary.' ~ name,
      spec=binary.package ~ (('=' if deb else '-') ~ binary.version if 'version' in binary else ''),
      module='none' if not fits else 'apt' if deb else binary.manager,
    )] -%}
  {%- endfor -%}
  {{- ns.packages -}}

# All processes in the order of their `after`: [{component, unit, seconds, action, because, enabled?}]
apply_processes: >-
  {%- set processes = lookup('ansible.builtin.vars', service.definition)['processes'] -%}
  {%- set seconds = {'h': 3600, 'm': 60, 's': 1, 'ms': 0.001, 'us': 0.000001, 'µs': 0.000001, 'μs': 0.000001, 'ns': 0.000000001} -%}
  {%- set ns = namespace(names=[], list=[]) -%}
  {%- for round in processes -%}
    {%- for name, process in processes.items() if name not in ns.names -%}
      {%- if process.after | difference(ns.names) | length == 0 -%}
        {%- set ns.names = ns.names + [name] -%}
      {%- endif -%}
    {%- endfor -%}
  {%- endfor -%}
  {%- for name in ns.names -%}
    {%- set process = processes[name] -%}
    {%- set sum = namespace(seconds=0) -%}
    {%- for part in process.timeout | regex_findall('([0-9.]+)(h|ms|us|µs|μs|ns|m|s)') -%}
      {%- set sum.seconds = sum.seconds + part[0] | float * seconds[part[1]] -%}
    {%- endfor -%}
    {%- set own = apply_changed | select('match', 'process[.]' ~ name ~ '[.]') | list -%}
    {%- set restart = own + process.restart_on | intersect(apply_changed) -%}
    {%- set reload = process.reload_on | intersect(apply_changed) -%}
    {%- set running = process.state == 'running' -%}
    {%- set ns.list = ns.list + [dict(
      component='process.' ~ name,
      unit=process.unit,
      enabled=process.enabled | default(none),
      seconds=[1, sum.seconds | round(0, 'ceil') | int] | max,
      action='stop' if not running else 'restart' if restart or (reload and process.unit in apply_not_reloadable) else 'reload' if reload else 'start',
      because=(restart or reload) if running else [],
    )] -%}
  {%- endfor -%}
  {{- ns.list -}}

# Units that systemd cannot reload (no `ExecReload`); they are restarted instead.
apply_not_reloadable: >-
  {{ (apply_reload | default({})).results | default([]) | selectattr('stdout_lines', 'defined')
     | selectattr('stdout_lines', 'contains', 'CanReload=no') | map(attribute='item.unit') | list }}

# The components that this play has changed so far, for example [config.main, process.web.unit_file].
apply_changed: >-
  {{ [apply_dnf | default({}), apply_yum | default({}), apply_apt | default({}), apply_written | default({})]
     | map(attribute='results', default=[]) | flatten(levels=1)
     | selectattr('changed', 'defined') | selectattr('changed') | map(attribute='item.component') | unique | list }}

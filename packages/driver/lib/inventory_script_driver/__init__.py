"""The driver: `ansible-inventory`, extended to stay alive and answer requests.

Loading Ansible, asking for passwords and running inventory scripts therefore happen only once.

The driver first prints Ansible's settings, and then answers each line of JSON with one line. A
request has the name of a `method` of `Driver` and its parameters; the first one also has the
`arguments` of `ansible-inventory`. An answer has the `result`, and a `log` of what Ansible printed.
After an error, the answer has no `result`, and the process ends. A request with `sources` leaves no
trace, so any number may follow. `src/ansible/ask/session.ts` has the types.
"""

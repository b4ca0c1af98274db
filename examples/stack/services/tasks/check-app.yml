---
- name: Wait until the application answers
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ app_port }}/
  register: app_answer
  until: app_answer is succeeded
  retries: 10
  delay: 1

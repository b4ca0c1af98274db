---
account_home: /var/lib/{{ account_name }}

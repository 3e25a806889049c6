- hosts: localhost
  gather_facts: false
  tasks:
    - name: Set the size of the pool
      ansible.builtin.lineinfile: { path: /var/tmp/tasuki-example.conf, line: pool=50, create: true }

- hosts: all
  gather_facts: false
  vars:
    edition: "{{ lookup('file', 'edition') }}"
  tasks:
    - name: Write the settings
      ansible.builtin.lineinfile:
        path: /srv/{{ lookup('env', 'NAME') }}/{{ inventory_hostname }}.conf
        line: edition={{ edition }}
        create: true
    - name: Use the password and the key
      ansible.builtin.debug:
        msg: "{{ lookup('env', 'PASSWORD') }} {{ lookup('file', '/srv/key') }}"
      changed_when: true
      no_log: true
    - name: Fail on one host
      ansible.builtin.fail:
      when: inventory_hostname == "broken" and not ansible_check_mode
    - name: Restart
      ansible.builtin.raw: work restart {{ edition }}
      when: inventory_hostname == "web-1"

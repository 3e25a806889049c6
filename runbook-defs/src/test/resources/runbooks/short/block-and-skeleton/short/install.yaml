block: install
runner: web
steps:
  - { id: copy, script.run: install, undo: uninstall }

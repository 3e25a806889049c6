block: install
steps:
  - id: copy
    action: script.run
    with: { runner: web, script: install }
    undo:
      - action: script.run
        with: { runner: web, script: uninstall }

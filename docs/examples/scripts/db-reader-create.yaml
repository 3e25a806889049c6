runbook: db-reader-create
title: Create a read-only database user, and give a host its password
category: database
owner: "@platform-sre"
target: account
lock: database-users
parameters:
  user: { type: string, pattern: "[a-z_]{1,30}", description: The new user }
  host: { type: string, description: The host that gets the password }
steps:
  - id: grant
    gate: Let ${params.host} read the database as ${params.user}?
    steps:
      - id: create
        action: script.run
        with:
          runner: db-host
          env: { READER: "${params.user}" }
          secrets: { PGPASSWORD: "secret:runner/db-admin" }
          outputs: { password: secret }
          script: |
            set -eu
            password=$(openssl rand -hex 24)
            echo "password=$password" >>"$TASUKI_OUTPUT"
            psql -h localhost -U postgres -v ON_ERROR_STOP=1 -v reader="$READER" <<SQL
            CREATE USER :"reader" PASSWORD '$password' IN ROLE pg_read_all_data;
            SQL
        # A failed script is undone too, so DROP USER here could drop a user that existed before.
        undo: { none: Nobody has the password until the next step. }
      - id: deliver
        action: script.run
        with:
          runner: app-hosts
          identity: app
          host: ${params.host}
          env: { READER: "${params.user}" }
          secrets: { PASSWORD: "${steps.create.outputs.password}" }
          script: umask 077 && echo "*:5432:*:$READER:$PASSWORD" >>~/.pgpass
        undo: { none: Drop the user to revoke its access. }

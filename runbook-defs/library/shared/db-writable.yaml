block: db-writable
title: Wait until an application could write
summary: Inserts a row into the probe table and rolls back. The host must be among the probes of tasuki.yml.
parameters:
  engine: { type: string, description: As RDS names it; only PostgreSQL and MySQL are probed }
  host: { type: string, description: The endpoint }
  port: { type: int, description: Its port }
  schema: { type: string, description: The database with the probe table }
  login: { type: secret, description: User and password }
steps:
  - id: postgres
    when: params.engine.contains("postgres")
    action: sql.probe
    with: { engine: postgres, host: "${params.host}", port: "${params.port}", database: "${params.schema}",
            credentials: "${params.login}", write: true }
    until: result.ok
    status: '${result.ok ? "a write succeeds" : "a write fails: " + result.error}'
    within: 10m
  - id: mysql
    when: params.engine.matches("mysql|mariadb")
    action: sql.probe
    with: { engine: mysql, host: "${params.host}", port: "${params.port}", database: "${params.schema}",
            credentials: "${params.login}", write: true }
    until: result.ok
    status: '${result.ok ? "a write succeeds" : "a write fails: " + result.error}'
    within: 10m

runbook: first-response
title: Find out what is wrong, and tell people
category: incident
owner: "@sre-oncall"
target: cluster
parameters:
  web: { type: int, description: Port of the starter's management }
  database: { type: int, description: Port of the database }
steps:
  - { id: http, action: http.probe, with: { url: "http://127.0.0.1:${params.web}/health" } }
  - { id: tcp, action: tcp.probe, with: { host: 127.0.0.1, port: "${params.web}" } }
  - { id: tls, action: tls.inspect, with: { host: 127.0.0.1, port: "${params.web}" } }
  - { id: dns, action: dns.lookup, with: { name: shop.test, resolver: own } }
  - id: sql
    action: sql.probe
    with:
      engine: postgres
      host: 127.0.0.1
      port: ${params.database}
      database: postgres
      credentials: secret:aws-secretsmanager/shop-probe
      query: select 6 * 7 answer
      timeout: 15s
  - { id: freeze, action: change.freeze }
  - { id: service, action: service.describe, with: { name: shop } }
  - { id: fitting, action: runbook.match, with: { text: ノードが応答しません } }
  - id: tell
    gate: Tell people?
    steps:
      - { id: channel, action: slack.open-channel, with: { name: inc-1, invite: ["${steps.service.owner}"] } }
      - { id: call, action: phone.call, with: { person: hanako, message: The shop fails. } }
      - { id: mail, action: mail.send, with: { to: ["@owner"], subject: The shop fails, body: "${steps.channel.url}" } }
      - { id: lost, action: phone.call, with: { person: taro, message: The shop fails. } }
      - { id: lostMail, action: mail.send, with: { to: [taro], subject: Again, body: Please call back. } }
      - id: notice
        action: people.notify
        with:
          to: ["@sre-oncall"]
          channel: ${steps.channel.channel}
          text: >-
            http ${steps.http.reachable}, tcp ${steps.tcp.ok}, tls ${steps.tls.ok}, dns ${steps.dns.error},
            sql ${steps.sql.rows[0].answer}, freeze ${steps.freeze.name}, try ${steps.fitting.ids[0]},
            acknowledged ${steps.call.acknowledged}, mail ${steps.mail.messageId}

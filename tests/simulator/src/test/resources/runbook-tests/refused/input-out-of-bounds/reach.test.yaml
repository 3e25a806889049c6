test: reach
given: { target: { name: prod-a }, answers: { look: { ok: true }, closed: { ok: false } } }
cases:
  - { name: a port that there is not, params: { port: 99999 }, expect: { ran: [] } }
  - { name: no port at all, params: { port: 0 }, expect: { ran: [] } }
  - { name: a command for a host, params: { host: "db; ls" }, expect: { ran: [] } }
  - { name: a full-width host, params: { host: ｄｂ }, expect: { ran: [] } }
  - { name: a node with a line end behind it, params: { node: "n1\n" }, expect: { ran: [] } }
  - { name: the name of a user for a key, params: { key: deployer }, expect: { ran: [aside] } }

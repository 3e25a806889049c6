temporal: { address: localhost }
links: { temporal-ui: "localhost:8233" }
accounts:
  prod: { id: 1234, regions: [tokyo], endpoint: "ftp://aws" }
starter: { port: 99999, management-port: x }
language: jp

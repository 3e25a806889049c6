pods:
  images:
    helm: { image: "registry.example.com/ops/helm:3.19" }
    Tools: { image: "registry.example.com/ops/tools@sha256:0000000000000000000000000000000000000000000000000000000000000000" }
    net: { image: "registry.example.com/ops/net@sha256:0000000000000000000000000000000000000000000000000000000000000000", namespaces: [Shop], debug: perhaps }
  commands:
    shell: { argv: [/bin/bash, -c, "echo [a-z]+"] }
    python: { argv: [python3, "[a-z/]+\\.py", ".*"] }
    database: { argv: [psql, "--no-psqlrc", "-c", "(?s).*"] }
    back: { argv: [cat, "(a)\\1"] }
    nothing: { argv: [] }
    missing: { safe: true }
    words: { argv: ["df -h"] }

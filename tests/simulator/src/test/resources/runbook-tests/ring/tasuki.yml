shipped: []
runbooks: [runbooks]
people: { members: { hanako: {}, taro: {} }, groups: { "@sre": [hanako, taro] } }
accounts:
  prod: { id: "333333333333", regions: [us-east-1] }
clusters:
  canary: { kubeconfig: k, owner: "@sre" }
  shop: { kubeconfig: k, owner: "@sre" }
  cards: { kubeconfig: k, owner: "@sre", account: prod }
systems:
  alerts: { kind: alertmanager, url: "http://alertmanager.test:9093", targets: [canary, shop] }
rings:
  fleet:
    ignore: [Noisy]
    waves:
      - { targets: [canary], soak: 15s }
      - { targets: [shop, cards] }

temporal: { adress: "localhost:7233" }
cluster: {}
clusters:
  prod-a: { kubeconfg: a.yml }
worker: { port: 8081 }

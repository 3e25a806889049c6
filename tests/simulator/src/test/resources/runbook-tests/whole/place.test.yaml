test: place
cases:
  - name: a run and its children know account, cluster, incident and that it is a drill
    incident: INC-2026-0142
    drill: true
    target: { name: prod-a, id: "210987654321", eks: eks-prod-a, region: ap-northeast-1 }
    expect:
      outcome: done
      outputs:
        account: "210987654321"
        cluster: eks-prod-a
        region: ap-northeast-1
        incident: INC-2026-0142
        child: INC-2026-0142
        drill: true
  - name: a run that belongs to nothing says so
    expect: { outcome: refused, message: is no drill }

test: eks-addon-recover
given:
  target: { name: prod-a, eks: shop }
  params: { addon: vpc-cni }
  answers:
    it: { addon: { status: UPDATE_FAILED, addonVersion: v1.20.1, health: { issues: [{ code: ConfigurationConflict }] } } }
    addon-ill/latest: { addon: { status: UPDATE_FAILED } }
    cluster: { cluster: { version: "1.34" } }
    offered:
      addons: [{ addonVersions: [{ addonVersion: v1.21.0 }, { addonVersion: v1.20.1 }, { addonVersion: v1.19.6 }, { addonVersion: v1.18.0 }] }]
    before: {}
    apply: { update: { id: u1 } }
    update: { update: { status: Successful } }
    active: { addon: { status: ACTIVE } }
cases:
  - name: diagnose names the version before
    mode: diagnose
    expect: { outcome: done, ran: [], message: "before this one: v1.19.6" }
  - name: it is applied again, and settings are kept
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, ran: [apply], inputs: { apply: { params: { addonVersion: v1.20.1, resolveConflicts: PRESERVE } } } }
  - name: an undo brings the version back
    params: { addon: vpc-cni, version: v1.19.6 }
    answers: { active: { error: denied } }
    responders: [{ at: apply, by: hanako, approve: true }, { at: active, by: taro, choose: undo, reason: no help }]
    expect: { undone: [apply], inputs: { apply/undo/back: { version: v1.20.1 } } }
  - name: vpc-cni skips no minor version
    params: { addon: vpc-cni, version: v1.18.0 }
    expect: { outcome: refused, ran: [], message: one minor version }
  - name: missing permissions are handed over
    answers: { it: { addon: { status: DEGRADED, addonVersion: v1.20.1, health: { issues: [{ code: AccessDenied }] } } } }
    expect: { outcome: handed-over, ran: [], message: AccessDenied }
  - name: an update that is in progress is left alone
    answers: { it: { addon: { status: UPDATING, addonVersion: v1.20.1 } } }
    expect: { outcome: no-action, ran: [] }
  - name: it recovers before approval
    answers: { addon-ill/latest: [{ addon: { status: DEGRADED } }, { addon: { status: ACTIVE } }] }
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [], message: ACTIVE again }
  - name: an event of EKS names the add-on
    alert: { source: eventbridge, name: EKS Addon Update Failed, resources: ["arn:aws:eks:eu-west-1:111122223333:addon/shop/coredns/1a"] }
    expect: { starts: { params: { addon: coredns } } }
  - name: the add-on keeps its IAM role
    answers:
      it: { addon: { status: DEGRADED, addonVersion: v1.20.1, serviceAccountRoleArn: "arn:aws:iam::111122223333:role/cni" } }
      active: { addon: { status: ACTIVE, serviceAccountRoleArn: "arn:aws:iam::111122223333:role/cni" } }
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { apply: { params: { serviceAccountRoleArn: "arn:aws:iam::111122223333:role/cni" } } } }
  - name: a role that is lost all the same is reported
    answers: { it: { addon: { status: DEGRADED, addonVersion: v1.20.1, serviceAccountRoleArn: "arn:aws:iam::111122223333:role/cni" } } }
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: its IAM role is now that of the nodes }
  - name: a role that is given during the approval is not taken away
    answers: { addon-same-role/it: { addon: { serviceAccountRoleArn: "arn:aws:iam::111122223333:role/cni" } } }
    responders: [{ at: apply, by: hanako, approve: true }, { at: apply, by: taro, choose: abort, after: 1m, reason: start again }]
    expect: { outcome: aborted, ran: [] }

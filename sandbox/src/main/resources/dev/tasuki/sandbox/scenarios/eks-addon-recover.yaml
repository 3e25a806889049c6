runbook: eks-addon-recover
story:
  en: An update of the CoreDNS add-on has failed on a conflict.
  ja: CoreDNS アドオンの更新が設定の競合で失敗しました。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    addons:
      coredns: { addonVersion: v1.12.1-eksbuild.2, status: UPDATE_FAILED,
                 health: { issues: [{ code: ConfigurationConflict, message: Conflicts found when trying to apply. }] } }
  answers:
    - { operation: "eks:DescribeCluster", answer: { cluster: { version: "1.34" } } }
    - operation: eks:DescribeAddonVersions
      answer: { addons: [{ addonVersions: [{ addonVersion: v1.12.1-eksbuild.2 }, { addonVersion: v1.11.4-eksbuild.2 }] }] }
    - { operation: "eks:DescribeAddon", resource: addons/coredns, answer: { addon: "${resource}" } }
    - { operation: "eks:DescribeUpdate", resource: addons/coredns, answer: { update: "${resource.update}" } }
    - operation: eks:UpdateAddon
      resource: addons/coredns
      set: { status: UPDATING, addonVersion: "${request.addonVersion}", update: { id: "${uuid}", status: InProgress } }
      then: [{ after: 2s, set: { status: ACTIVE, health: { issues: [] }, update: { status: Successful } } }]
      answer: { update: "${resource.update}" }
watch:
  addon: { resource: addons/coredns }
alert:
  source: eventbridge
  name: EKS Addon Update Failed
  resources: ["arn:aws:eks:ap-northeast-1:123456789012:addon/shop/coredns/$ROUND"]
finding: [ConfigurationConflict, v1.11.4-eksbuild.2]
params: { version: v1.11.4-eksbuild.2 }
outcome: unverified                       # the runbook measures no workload
recovered: [vars.addon.status == "ACTIVE" && vars.addon.addonVersion == "v1.11.4-eksbuild.2"]
undo:
  at: eks:UpdateAddon
  restores: [vars.addon.addonVersion]

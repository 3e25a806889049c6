apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { x509: { clientCAFile: /mnt/state/pki/ca.crt } }
cgroupDriver: cgroupfs
cgroupRoot: /kubelet
failCgroupV1: false
failSwapOn: false
protectKernelDefaults: true
volumePluginDir: /var/lib/kubelet/volume-plugins
resolvConf: /mnt/state/resolv.conf
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
evictionHard: { memory.available: 400Mi, nodefs.available: 10% }
# Shorter than by default, so that tests need not wait for minutes.
evictionPressureTransitionPeriod: 10s
nodeLeaseDurationSeconds: 20
nodeStatusUpdateFrequency: 5s

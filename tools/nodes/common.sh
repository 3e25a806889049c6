#!/usr/bin/env bash
# What the scripts of this folder share. Inside the cluster, three folders have fixed places:
#   /mnt/scripts   this folder
#   /mnt/programs  what tools/programs/nodes/fetch has made
#   /mnt/state     logs, certificates and the registry: the only folder of the machine that the cluster writes to

# The address of the control plane. Node number N has 10.200.0.(10 + N), and its pods have 10.244.N.0/24.
api=10.200.0.1

fail() {
  echo "$*" >&2
  exit 1
}

# await WHAT COMMAND...
await() {
  local what=$1 deadline=$((SECONDS + 240))
  shift
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "gave up waiting for $what after 240 s"
    sleep 0.3
  done
}

# Runs a command in the network of the control plane, which joins the nodes and has no route to the machine.
in_network() { nsenter --net=/run/network "$@"; }

kube() { in_network kubectl --kubeconfig /mnt/state/pki/admin.yml --cache-dir /run/kubectl "$@"; }

# certificate NAME SUBJECT [OPTION...] makes pki/NAME.crt and pki/NAME.key.
certificate() {
  local file=/mnt/state/pki/$1 subject=$2 said
  shift 2
  said=$(openssl req -config /dev/null -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 \
    -subj "$subject" -keyout "$file.key" -out "$file.crt" "$@" 2>&1) || fail "$said"
}

# identity NAME SUBJECT [OPTION...] makes a certificate that the cluster trusts, and the kubeconfig pki/NAME.yml.
identity() {
  certificate "$@" -CA /mnt/state/pki/ca.crt -CAkey /mnt/state/pki/ca.key -addext basicConstraints=CA:FALSE
  cat >"/mnt/state/pki/$1.yml" <<END
apiVersion: v1
kind: Config
clusters: [{ name: local, cluster: { server: "https://$api:6443", certificate-authority: ca.crt } }]
users: [{ name: local, user: { client-certificate: $1.crt, client-key: $1.key } }]
contexts: [{ name: local, context: { cluster: local, user: local } }]
current-context: local
END
}

cgroup_v2() { [ -e /sys/fs/cgroup/cgroup.controllers ]; }

# One line for each hierarchy of cgroups: where it is mounted, its type and its options.
cgroup_mounts() { awk '$3 ~ /^cgroup2?$/ && $2 ~ "^/sys/fs/cgroup" && !seen[$2]++ { print $2, $3, $4 }' /proc/self/mounts; }
hierarchies() { cgroup_mounts | cut -d ' ' -f 1; }

# Mounts and network devices end with their namespaces, but a cgroup stays until it is removed.
remove_cgroup() {
  local hierarchy
  for hierarchy in $(hierarchies); do
    await "the processes of $hierarchy/$1 to end" remove_tree "$hierarchy/$1"
  done
}

remove_tree() {
  [ -d "$1" ] || return 0
  # With cgroup v1, a process that runc has frozen for a moment outlives SIGKILL.
  find "$1" -name freezer.state -exec sh -c 'for file; do echo THAWED >"$file"; done' - {} +
  find "$1" -depth -type d -delete
}

package dev.tasuki.sandbox.containers;

import dev.tasuki.processes.ProgramOutput;
import java.nio.file.Path;
import java.util.List;

/**
 * The machine of a node, with 3 GiB of memory and a disk of 8 GiB. Pods may use {@code hostPath}
 * and local volumes below {@code /var/lib} and {@code /tmp}.
 */
public final class ContainerNode {
  /** The kubelet evicts below 10 %. */
  private static final String FILL_DISK =
      """
      set -- $(df --output=size,avail --block-size=1 /var/lib | tail -n 1)
      fallocate --length $(($2 - $1 / 20)) /var/lib/ballast
      """;

  /** The kubelet evicts below 400 MiB. A file in /run is memory that cannot be reclaimed. */
  private static final String FILL_MEMORY =
      """
      cd /sys/fs/cgroup
      if [ -e memory.max ]; then
        limit=$(cat memory.max) used=$(cat memory.current)
      else
        cd memory
        limit=$(cat memory.limit_in_bytes) used=$(cat memory.usage_in_bytes)
      fi
      cache=$(awk '/^(total_)?inactive_file/ { bytes = $2 } END { print bytes }' memory.stat)
      fallocate --length $((limit - used + cache - 200 * 1024 * 1024)) /run/ballast
      """;

  private final ClusterScript script;
  private final String name;

  ContainerNode(ClusterScript script, String name) {
    this.script = script;
    this.name = name;
  }

  /** Starts a node that the cluster does not have yet, and waits until it is Ready. */
  public void start(String... kubeletOptions) {
    call("add", kubeletOptions).ofSuccess();
  }

  /** Ends everything on it at once. Its Node object stays. */
  public void powerOff() {
    call("remove").ofSuccess();
  }

  /** Its containers go on running. The control plane notices after about 30 seconds. */
  public void stopKubelet() {
    call("stop-kubelet").ofSuccess();
  }

  /** Does nothing if the kubelet runs. */
  public void startKubelet() {
    call("start-kubelet").ofSuccess();
  }

  /** Runs a command on it as root; {@code ctr}, {@code ip} and {@code iptables} are there. */
  public ProgramOutput run(String... command) {
    return call("run", command);
  }

  /** Has this program of kube-router enforce NetworkPolicies for its pods from now on. */
  public void enforcePolicies(Path kubeRouter) {
    call("enforce-policies", kubeRouter.toString()).ofSuccess();
  }

  /** Leaves so little of its disk free that the kubelet reports DiskPressure and evicts pods. */
  public void fillDisk() {
    run("sh", "-ec", FILL_DISK).ofSuccess();
  }

  /** Likewise for MemoryPressure. */
  public void fillMemory() {
    run("sh", "-ec", FILL_MEMORY).ofSuccess();
  }

  /** Frees what {@link #fillDisk} and {@link #fillMemory} have taken. */
  public void relieve() {
    run("rm", "-f", "/var/lib/ballast", "/run/ballast").ofSuccess();
  }

  private ProgramOutput call(String verb, String... arguments) {
    return script.run("node", ClusterScript.join(List.of(verb, name), List.of(arguments)));
  }
}

package dev.tasuki.sandbox.controlplane;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.recorded.KwokTemplates;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The five processes: how each is started. */
final class Components {
  private static final String LOOPBACK = "http://127.0.0.1:";

  private final KubernetesPrograms programs;
  private final Path folder;
  private final ControlPlaneSecrets credentials;
  private final int etcdPort = Ports.free();
  private final int etcdPeerPort = Ports.free();
  private final int apiPort = Ports.free();
  private final int kubeletPort = Ports.free();
  private final int forwardedPort = Ports.free();
  private final boolean openContainers;

  /**
   * In a folder that is theirs alone.
   *
   * @param openContainers see {@link ControlPlane#startWithOpenContainers}
   */
  Components(KubernetesPrograms programs, Path folder, boolean openContainers) throws IOException {
    this.programs = programs;
    this.folder = folder;
    this.openContainers = openContainers;
    Files.createDirectories(folder);
    for (String old : List.of("etcd", "certificates", "audit.log")) {
      delete(folder.resolve(old));
    }
    this.credentials = ControlPlaneSecrets.make(folder);
    for (String file :
        List.of("audit-policy.yaml", "stages.yaml", "logs.yaml", "containers.yaml")) {
      Files.writeString(
          folder.resolve(file),
          KwokTemplates.fill(ResourceText.of(Components.class, file))
              .replace("FORWARDED_PORT", String.valueOf(forwardedPort))
              .replace("FOLDER", folder.toString()));
    }
    Files.writeString(containerLog(), "");
  }

  /** What every container has written, as a container runtime would have put it down. */
  Path containerLog() {
    return folder.resolve("container.log");
  }

  int forwardedPort() {
    return forwardedPort;
  }

  String url() {
    return "https://127.0.0.1:" + apiPort;
  }

  String etcdHealth() {
    return LOOPBACK + etcdPort + "/health";
  }

  /** The API server writes it: its own certificate and that of the authority it made for it. */
  Path certificates() {
    return folder.resolve("certificates").resolve("apiserver.crt");
  }

  Path auditLog() {
    return folder.resolve("audit.log");
  }

  String adminToken() {
    return credentials.token(ControlPlaneSecrets.User.ADMIN);
  }

  String personToken() {
    return credentials.token(ControlPlaneSecrets.User.PERSON);
  }

  Path kubectl() {
    return programs.kubectl();
  }

  ChildProcess etcd() {
    return start(
        "etcd",
        programs.etcd(),
        List.of(
            "--name=etcd",
            "--data-dir=" + folder.resolve("etcd"),
            "--listen-client-urls=" + LOOPBACK + etcdPort,
            "--advertise-client-urls=" + LOOPBACK + etcdPort,
            "--listen-peer-urls=" + LOOPBACK + etcdPeerPort,
            "--initial-advertise-peer-urls=" + LOOPBACK + etcdPeerPort,
            "--initial-cluster=etcd=" + LOOPBACK + etcdPeerPort,
            "--unsafe-no-fsync",
            "--log-level=error"));
  }

  ChildProcess apiServer() {
    return start(
        "kube-apiserver",
        programs.apiServer(),
        List.of(
            "--etcd-servers=" + LOOPBACK + etcdPort,
            "--bind-address=127.0.0.1",
            "--secure-port=" + apiPort,
            // A loopback address is no endpoint, so nobody is to write it into one.
            "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none",
            "--cert-dir=" + certificates().getParent(),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-account-key-file=" + credentials.verifyingKey(),
            "--service-account-signing-key-file=" + credentials.signingKey(),
            "--service-cluster-ip-range=10.0.0.0/24",
            "--token-auth-file=" + credentials.tokenFile(),
            "--authorization-mode=RBAC",
            "--allow-privileged=true",
            // On a busy machine, Kubernetes would remove a node's pods before a slow drain does.
            "--default-not-ready-toleration-seconds=3600",
            // The nodes' names are no names on this machine.
            "--kubelet-preferred-address-types=InternalIP",
            "--audit-policy-file=" + folder.resolve("audit-policy.yaml"),
            "--audit-log-path=" + auditLog(),
            "--audit-log-maxsize=100000", // In MB: it is never rotated under its reader.
            "--audit-log-mode=blocking"));
  }

  ChildProcess controllerManager(String authority) {
    return start(
        "kube-controller-manager",
        programs.controllerManager(),
        List.of(
            kubeconfig(ControlPlaneSecrets.User.CONTROLLER_MANAGER, authority),
            "--service-account-private-key-file=" + credentials.signingKey(),
            "--root-ca-file=" + certificates(),
            "--use-service-account-credentials=false",
            "--leader-elect=false",
            // A machine that is busy is not a cluster whose nodes are unhealthy.
            "--node-monitor-grace-period=10m",
            "--secure-port=0"));
  }

  ChildProcess scheduler(String authority) {
    return start(
        "kube-scheduler",
        programs.scheduler(),
        List.of(
            kubeconfig(ControlPlaneSecrets.User.SCHEDULER, authority),
            "--leader-elect=false",
            "--secure-port=0"));
  }

  ChildProcess kwok(String authority) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                kubeconfig(ControlPlaneSecrets.User.KWOK, authority),
                "--manage-all-nodes=true",
                "--cidr=10.244.0.0/16",
                // Renewed after a quarter of this, well within the nodes' grace period. With the
                // usual 40 s, hundreds of nodes keep the API server busy.
                "--node-lease-duration-seconds=600",
                "--config=" + folder.resolve("stages.yaml")));
    Path key = certificates().resolveSibling("apiserver.key");
    arguments.addAll(
        List.of(
            "--node-ip=127.0.0.1",
            "--node-port=" + kubeletPort,
            "--server-address=127.0.0.1:" + kubeletPort,
            // The API server asks no kubelet who it is, so that its own certificate does.
            "--tls-cert-file=" + certificates(),
            "--tls-private-key-file=" + key,
            "--config=" + folder.resolve("logs.yaml")));
    if (openContainers) {
      arguments.add("--config=" + folder.resolve("containers.yaml"));
    }
    return start("kwok", programs.kwok(), arguments);
  }

  private String kubeconfig(ControlPlaneSecrets.User user, String authority) {
    Path file = folder.resolve(user.word() + ".kubeconfig");
    try {
      ControlPlaneSecrets.secret(
          file, new ApiAccess(url(), authority, credentials.token(user)).kubeconfig("local"));
    } catch (IOException e) {
      throw new IllegalStateException("cannot write " + file, e);
    }
    return "--kubeconfig=" + file;
  }

  private ChildProcess start(String name, Path program, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(arguments);
    return ChildProcess.start(
        new ChildProcess.Launch(name, command, new TreeMap<>(), folder.resolve(name + ".log")));
  }

  private static void delete(Path old) throws IOException {
    if (Files.exists(old)) {
      MoreFiles.deleteRecursively(old, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}

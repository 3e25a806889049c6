package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The real {@code kubectl}, as who may do everything. */
record Kubectl(Path kubeconfig) {

  static Kubectl of(ControlPlane plane, Path folder) {
    Path kubeconfig = folder.resolve("admin.kubeconfig");
    try {
      Files.writeString(kubeconfig, plane.admin().kubeconfig("real"));
    } catch (IOException e) {
      throw new IllegalStateException("cannot write " + kubeconfig, e);
    }
    return new Kubectl(kubeconfig);
  }

  ProgramOutput say(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                SharedControlPlane.programs().kubectl().toString(), "--kubeconfig=" + kubeconfig));
    command.addAll(List.of(arguments));
    return ProgramOutput.of(command);
  }

  /** Takes everything off a node that it may, and says so. */
  ProgramOutput drain(String node, Duration within) {
    return say(
        "drain",
        node,
        "--ignore-daemonsets",
        "--delete-emptydir-data",
        "--force",
        "--timeout=" + within.toSeconds() + "s");
  }
}

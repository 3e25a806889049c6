package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;

/** One control plane for all tests of this JVM, which ends with it. */
final class SharedControlPlane {
  private SharedControlPlane() {}

  /** The programs; a test that asks for them is skipped where they cannot be had. */
  static KubernetesPrograms programs() {
    return Held.PROGRAMS.get();
  }

  /** It; a test that asks for it is skipped where it cannot be had. */
  static ControlPlane running() {
    programs();
    return Running.PLANE;
  }

  /** What every container of it has written until now, in lines. */
  static void containersWrote(String text) {
    String stamp = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " stdout F ";
    try {
      Files.writeString(
          running().containerLog(),
          text.lines().map(line -> stamp + line + "\n").collect(Collectors.joining()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class Held {
    private static final NeededTool<KubernetesPrograms> PROGRAMS =
        NeededTool.fetch("a real Kubernetes control plane", ToolsCache::fetchKubernetes);
  }

  private static final class Running {
    private static final ControlPlane PLANE =
        ControlPlane.startWithOpenContainers(
            SharedControlPlane.programs(),
            Path.of("target", "control-plane-" + System.getProperty("tasuki.fork", "1")));
  }
}

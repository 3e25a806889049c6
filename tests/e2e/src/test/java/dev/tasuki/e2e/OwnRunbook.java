package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxPorts;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A sandbox on a real control plane that knows a runbook of its own, beside this class, and whose
 * worker may do exactly what {@code tasuki permissions} says of it.
 */
record OwnRunbook(Sandbox sandbox, String id) implements AutoCloseable {
  private static final int NODES = 6;

  /**
   * Prepares it; {@link #begin} needs {@link Sandbox#startApplications} before.
   *
   * @param shown whether Temporal has its Web UI
   */
  static OwnRunbook prepare(String id, Path folder, boolean shown) throws IOException {
    Sandbox sandbox =
        TestingTasuki.prepare(
            new SandboxOptions(
                TestingTasuki.home(),
                folder.resolve("sandbox"),
                SandboxPorts.free(shown),
                NODES,
                System.getenv(),
                _ -> {},
                false,
                0,
                SandboxOptions.Cluster.REAL,
                Locale.ENGLISH));
    Path runbooks = install(id, folder, sandbox);
    OwnRunbook own = new OwnRunbook(sandbox, id);
    Library library = Library.load(List.of(runbooks), StandardCatalogue.get());
    assertThat(library.problems()).isEmpty();
    own.cluster().allow(ClusterRoles.of(library.find(id).orElseThrow().calls()));
    return own;
  }

  /** Lets any sandbox know the runbook; returns the folder that it is copied to. */
  static Path install(String id, Path folder, Sandbox sandbox) throws IOException {
    Path runbooks = runbooksIn(folder, sandbox);
    Files.writeString(
        runbooks.resolve(id + ".yaml"), ResourceText.of(OwnRunbook.class, id + ".yaml"));
    return runbooks;
  }

  /** Makes a folder that the sandbox takes its runbooks from. */
  static Path runbooksIn(Path folder, Sandbox sandbox) throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]"));
    return runbooks;
  }

  RealCluster cluster() {
    return (RealCluster) sandbox.kubernetes();
  }

  /** Starts a run, as Taro; its id. */
  String begin(Map<String, Object> parameters) {
    return ManualStart.execute(sandbox, id, parameters, "it is slow at night");
  }

  /** To wait for a run, and to approve it as Hanako. */
  Recovery watch() {
    return Recovery.watching(sandbox);
  }

  @Override
  public void close() {
    sandbox.close();
  }
}

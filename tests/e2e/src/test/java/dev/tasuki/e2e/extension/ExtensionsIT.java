package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples share one installation and one killed worker, because both take long. */
final class ExtensionsIT {
  @TempDir private Path folder;

  @Test
  void eachChangeHappensOnceAcrossAKilledWorkerAndIsUndone() throws Exception {
    try (TeamInstallation team = new TeamInstallation(folder);
        WorkflowCase workflows = new WorkflowCase(team);
        PluginCase plugin = new PluginCase()) {
      // The plug-in comes last, so that the kill is within the time limit of its request.
      List<ExtensionCase> cases = List.of(workflows, plugin);
      for (ExtensionCase one : cases) {
        one.prepare(team);
      }
      team.initialise();
      assertThat(team.tasuki("check", "--config", "tasuki.yml")).contains("no problems");
      assertThat(team.tasuki("test", "runbooks", "--config", "tasuki.yml")).contains("passed");
      plugin.addBrokenJar(team);

      team.startServices();
      for (ExtensionCase one : cases) {
        one.reachMidChange(team);
      }
      team.killWorker();
      for (ExtensionCase one : cases) {
        one.whileWorkerIsDown(team);
      }
      team.startWorker();
      for (ExtensionCase one : cases) {
        one.finish(team);
      }
    }
  }
}

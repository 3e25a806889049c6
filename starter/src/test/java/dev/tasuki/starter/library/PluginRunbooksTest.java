package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PluginRunbooksTest {
  private static final String TRACE = "example.starter.loaded";
  private static final String SOURCE =
      """
      import dev.tasuki.sdk.*;

      @Action(name = "flags.get", summary = "Reads a flag.")
      public class GetFlag implements Read<GetFlag.Flag, GetFlag.Flag> {
        static { System.setProperty("%s", "true"); }
        public record Flag(String flag) {}
        public Flag read(Flag input, Context context) { return input; }
      }
      """
          .formatted(TRACE);

  @TempDir private Path folder;

  @BeforeEach
  void writeRunbooks() throws IOException {
    Files.createDirectory(folder.resolve("own"));
    write("plain", "wait: 1s");
    write("flagged", "action: flags.get, with: { flag: a }");
    write("counted", "action: billing.count");
    write("parent", "run: flagged");
  }

  private void write(String id, String step) throws IOException {
    Files.writeString(
        folder.resolve("own/" + id + ".yaml"),
        """
        runbook: %s
        title: Flags
        category: release
        owner: "@sre"
        target: cluster
        steps: [ { id: one, %s } ]
        """
            .formatted(id, step));
  }

  private Path jar() {
    return folder.resolve("plugins/flags.jar");
  }

  private void install() throws IOException {
    PluginJars.ofContracts(
        jar(), PluginJars.contract("flags.get", "\"risk\": \"read\", \"repeat\": \"safe\""));
  }

  private TasukiConfiguration configuration() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            runbooks: [own]
            shipped: []
            clusters: { a: {}, b: {} }
            plugins: { folder: plugins, flags: { targets: [a] } }
            workflows:
              billing.count: { namespace: billing, task-queue: ops, type: Count, risk: read, targets: [a] }
            """);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  @Test
  void theStarterPinsAnActionWithoutRunningItsCode() throws Exception {
    PluginJars.compiled(jar(), SOURCE);

    try (LibraryRunbooks runbooks = LibraryRunbooks.following(configuration())) {
      assertThat(runbooks.get("parent").pin().actions()).containsKey("flags.get");
    }
    assertThat(System.getProperty(TRACE)).isNull();

    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {jar().toUri().toURL()}, getClass().getClassLoader())) {
      Class.forName("GetFlag", true, loader);
    }
    assertThat(System.clearProperty(TRACE)).as("the trace of loading it").isEqualTo("true");
  }

  @Test
  void aBrokenJarIsNamedAtTheStartOfAParentAndLeavesOtherRunbooks() throws IOException {
    install();
    Files.write(jar(), Arrays.copyOf(Files.readAllBytes(jar()), 100));

    try (LibraryRunbooks runbooks = LibraryRunbooks.following(configuration())) {
      assertThat(runbooks.find("plain")).isPresent();
      RunbookException refused =
          catchThrowableOfType(RunbookException.class, () -> runbooks.get("parent"));
      assertThat(refused).hasMessageContainingAll("flagged.yaml:6", "flags.get", "flags.jar");
      assertThat(refused.text().in(Locale.JAPANESE)).contains("アクション「flags.get」はありません");
    }
  }

  @Test
  void reloadingRunbooksDoesNotReadTheJarsAgain() throws IOException {
    install();
    try (LibraryRunbooks runbooks = LibraryRunbooks.following(configuration())) {
      PinnedRunbook before = runbooks.get("flagged").pin();

      Files.delete(jar());
      write("added", "wait: 1s");

      assertThat(runbooks.find("added")).isPresent();
      assertThat(runbooks.get("flagged").pin()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"parent, plugins.flags.targets", "counted, workflows.billing.count.targets"})
  void aRunDoesNotStartOnATargetThatIsNotListedForItsAction(String id, String key)
      throws IOException {
    install();
    ConfiguredTargets targets = new ConfiguredTargets(configuration());
    PinnedRunbook runbook = Library.load(configuration()).find(id).orElseThrow().pin();

    targets.checkStart(runbook, targets.named("a").orElseThrow(), Mode.EXECUTE);
    assertThatThrownBy(
            () -> targets.checkStart(runbook, targets.named("b").orElseThrow(), Mode.EXECUTE))
        .hasMessageContainingAll("nothing was started", key);
  }
}

package dev.tasuki.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NewActionTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "billing, billing, billing.set",
    "our-flags, our-flags, our-flags.set",
    "billing.pause-queue, billing, billing.pause-queue",
    "billing.flags.set, billing, billing.flags.set",
    "billing.get, billing, billing.set",
    "action, action, action.set"
  })
  void theProjectHasTheGivenNames(String name, String plugin, String change) {
    CommandRun run = create("action", name);

    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out).contains("tasuki sdk install", plugin + ".jar");
    Path project = folder.resolve(plugin);
    assertThat(project.resolve("src/main/java/com/example/actions/SetFlag.java"))
        .content()
        .contains('"' + change + '"');
    assertThat(project.resolve("runbooks/" + plugin + "-enable.yaml"))
        .content()
        .contains(" " + change + ": {", " " + plugin + ".get: {");
    assertThat(project.resolve("tasuki.yml")).content().contains("\n  " + plugin + ":");
    assertThat(project.resolve("pom.xml")).content().contains("<artifactId>" + plugin + "<");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "SetFlag",
        "a_b",
        "a b",
        "../up",
        "a/b",
        "a.",
        "a..b",
        "a-",
        "1a",
        "請求",
        "a-name-that-is-too-long-to-be-part-of-the-id-of-a-runbook"
      })
  void anInvalidNameWritesNothing(String name) {
    assertWrongUsage(create("action", name), "is not a valid name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubernetes", "aws.mine", "folder"})
  void aNameThatTasukiUsesWritesNothing(String name) {
    assertWrongUsage(create("action", name), "Tasuki itself uses");
  }

  @Test
  void aNameMustFollowTheWordActionAlone() {
    assertWrongUsage(create("actions", "billing"), "new action NAME");
    assertWrongUsage(create("action", "billing", "--from", "node-replace"), "without --from");
  }

  @Test
  void anEmptyFolderIsUsedAndNothingIsOverwritten() throws IOException {
    Files.createDirectory(folder.resolve("billing"));
    assertThat(create("action", "billing").code).isZero();
    Path edited = Files.writeString(folder.resolve("billing/pom.xml"), "edited");
    Files.writeString(folder.resolve("notes"), "");

    for (String name : List.of("billing", "notes")) {
      CommandRun again = create("action", name);
      assertThat(again.err).contains("already exists");
      assertThat(again.code).isOne();
    }
    assertThat(edited).hasContent("edited");
  }

  @Test
  void aFolderThatCannotBeCreatedIsNamed() throws IOException {
    String file = Files.writeString(folder.resolve("file"), "").toString();

    CommandRun run = CommandRun.of(Map.of(), "new", "action", "billing", "--folder", file);

    assertThat(run.err).contains("could not be written", file);
    assertThat(run.code).isOne();
  }

  @Test
  void actionAloneIsStillTheIdOfARunbook() {
    assertThat(create("action").code).isZero();
    assertThat(folder.resolve("action.yaml")).content().contains("runbook: action\n");
  }

  private void assertWrongUsage(CommandRun run, String message) {
    assertThat(run.err).contains(message);
    assertThat(run.code).isEqualTo(2);
    assertThat(folder).isEmptyDirectory();
  }

  private CommandRun create(String... arguments) {
    return CommandRun.of(
        Map.of(),
        Stream.concat(Stream.of("new", "--folder", folder.toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }
}

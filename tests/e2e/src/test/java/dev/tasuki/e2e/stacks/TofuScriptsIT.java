package dev.tasuki.e2e.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.LongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What the two scripts of {@code tofu-apply} make of real plans, without a run around them. */
@Tag(LongSuite.STACKS)
@ParameterizedClass
@MethodSource("programs")
final class TofuScriptsIT {
  private static final String ONE = "resource \"terraform_data\" \"one\" {}\n";

  private final Path program;
  private final Map<String, String> variables = new HashMap<>();
  @TempDir private Path folder;

  TofuScriptsIT(Path program) {
    this.program = program;
  }

  static List<Path> programs() {
    Path tofu = TestTools.fetchOpenTofu(TestingTasuki.tools());
    return LongSuite.isRunning()
        ? List.of(tofu, TestTools.fetchTerraform(TestingTasuki.tools()))
        : List.of(tofu);
  }

  private record Ended(ProgramOutput printed, String outputs, Path files) {}

  @Test
  void noValueHidesOrFakesALossAndNoSensitiveOneIsShown() throws IOException {
    applied(Files.readString(StackHost.RESOURCES.resolve("plans/before.tf")));
    String after = Files.readString(StackHost.RESOURCES.resolve("plans/after.tf"));

    Ended plan = plan(backend() + after);

    assertThat(plan.outputs())
        .startsWith(
            """
            added=1
            changed=1
            destroyed=3
            losses<<END
            terraform_data.database (replaced)
            terraform_data.forgotten (removed from the state)
            terraform_data.gone["a\\"}],\\\\"] (destroyed)
            terraform_data.gone["b\\n  # terraform_data.faked will be destroyed"] (destroyed)
            END
            summary=1 to add, 1 to change, 3 to destroy, 1 to import, 1 to move, 1 to forget
            """)
        .doesNotContain("nothing");
    assertThat(plan.printed().ofSuccess())
        .contains("# terraform_data.database must be replaced", "plain text", "Warning: ")
        .doesNotContain("Refreshing state", "-password");
    assertThat(apply(plan).printed().ofSuccess()).contains("3 destroyed");
    assertThat(apply(plan).printed().text()).contains("Saved plan is stale");
    assertThat(plan(backend() + after).outputs()).contains("nothing=true").doesNotContain("file=");
  }

  @Test
  void aChangeOfOutputsOrAMoveAloneIsSomethingToDo() throws IOException {
    applied(ONE);
    String move = "moved {\n from = terraform_data.one\n to = terraform_data.two\n}\n";

    assertThat(plan(backend() + ONE + "output \"a\" { value = 1 }").outputs())
        .contains("0 to destroy, 1 output to change", "file=");
    assertThat(plan(backend() + ONE.replace("one", "two") + move).outputs())
        .contains("0 to destroy, 1 to move", "file=");
  }

  @Test
  void anObjectThatAFailedReplacementHasLeftIsALoss() throws IOException {
    String stack =
        """
        resource "terraform_data" "one" {
          triggers_replace = "true"
          lifecycle { create_before_destroy = true }
          provisioner "local-exec" { command = self.triggers_replace }
        }
        """;
    applied(stack);
    String failing = backend() + stack.replace("\"true\"", "\"false\"");
    assertThat(apply(plan(failing)).printed().code()).isEqualTo(1);

    assertThat(plan(failing).outputs())
        .contains("destroyed=2", "terraform_data.one (replaced)")
        .containsPattern("terraform_data.one \\(deposed object \\w+, destroyed\\)");
  }

  @Test
  void aStackInASubfolderHasItsModulesAndItsFilesOfSettings() throws IOException {
    Path copy = Files.createTempDirectory(folder, "copy");
    Files.writeString(Files.createDirectory(copy.resolve("module")).resolve("main.tf"), ONE);
    Files.writeString(
        Files.createDirectory(copy.resolve("my stack")).resolve("main.tf"),
        """
        terraform {
          backend "local" {}
        }
        variable "size" {}
        module "shared" { source = "../module" }
        output "size" { value = var.size }
        """);
    Files.writeString(copy.resolve("my values"), "size = 7\n");
    Files.writeString(copy.resolve("backend"), "path = \"%s/state\"\n".formatted(folder));
    variables.putAll(
        Map.of(
            "TOFU_STACK",
            "my stack",
            "TOFU_VAR_FILE",
            "my values",
            "TOFU_BACKEND_CONFIG",
            "backend"));

    Ended applied = apply(run("tofu-plan.sh", copy, Map.of()));

    assertThat(applied.printed().ofSuccess()).contains("size = 7");
    assertThat(folder.resolve("state")).content().contains("module.shared");
  }

  @Test
  void aStateInsideTheCopyIsRefused() throws IOException {
    String relative = "terraform {\n backend \"local\" { path = \"../state\" }\n}\n";
    assertThat(plan(ONE).printed().text()).contains("The state would lie in a copy");
    assertThat(plan(relative + ONE).printed().text()).contains("whose \"path\" is absolute");

    variables.put("TF_WORKSPACE", "prod");
    Ended plan = plan(backend() + ONE);
    assertThat(plan.printed().text()).contains("whose \"workspace_dir\" is absolute");
    assertThat(plan.printed().code()).isEqualTo(1);
  }

  @Test
  void variablesCannotLeadToOtherCode() throws IOException {
    variables.put("TOFU_STACK", "a/../..");
    assertThat(plan(ONE).printed().text()).contains("must be a path inside the runbook's folder");
    variables.put("TOFU_PROGRAM", "ls");
    assertThat(plan(ONE).printed().text()).contains("write tofu or terraform");
  }

  @Test
  void aStateThatCannotBeSavedIsKeptOutsideTheCopy() throws IOException {
    Path state = folder.resolve("state");
    // After this, the program can neither write the state's backup nor open the state again.
    String breaks = "rm -f %1$s %1$s.backup; mkdir %1$s %1$s.backup".formatted(state);
    applied(ONE);
    String stack =
        """
        resource "terraform_data" "made" {
          provisioner "local-exec" { command = "%s" }
        }
        """
            .formatted(breaks);

    ProgramOutput printed = apply(plan(backend() + ONE + stack)).printed();

    assertThat(printed.code()).isEqualTo(1);
    assertThat(Path.of(printed.text().replaceFirst("(?s).* is kept in (\\S+)\\. Run .*", "$1")))
        .hasParent(folder)
        .content()
        .contains("\"made\"");
  }

  private String backend() {
    return "terraform {\n backend \"local\" { path = \"%s/state\" }\n}\n".formatted(folder);
  }

  private void applied(String stack) throws IOException {
    var _ = apply(plan(backend() + stack)).printed().ofSuccess();
  }

  private Ended plan(String stack) throws IOException {
    Path copy = Files.createTempDirectory(folder, "copy");
    Files.writeString(copy.resolve("main.tf"), stack);
    return run("tofu-plan.sh", copy, Map.of());
  }

  private Ended apply(Ended plan) throws IOException {
    var _ = plan.printed().ofSuccess();
    return run(
        "tofu-apply.sh",
        Files.createTempDirectory(folder, "copy"),
        Map.of("TASUKI_PREVIEW", plan.files().resolve("plan.tar").toString()));
  }

  private Ended run(String script, Path copy, Map<String, String> given) throws IOException {
    Path files = Files.createTempDirectory(folder, "files");
    Path outputs = Files.createFile(files.resolve("outputs"));
    Path shipped = TestingTasuki.home().resolve("runbook-defs/library/shared").resolve(script);
    ProcessBuilder shell =
        new ProcessBuilder("sh", shipped.toAbsolutePath().toString()).directory(copy.toFile());
    Map<String, String> environment = shell.environment();
    environment.clear();
    environment.put("PATH", program.getParent() + ":/usr/bin:/bin");
    environment.put("HOME", folder.toString());
    environment.put("CHECKPOINT_DISABLE", "1");
    environment.put("TOFU_PROGRAM", program.getFileName().toString());
    environment.put("TASUKI_FOLDER", copy.toString());
    environment.put("TASUKI_FILES", files.toString());
    environment.put("TASUKI_OUTPUT", outputs.toString());
    environment.putAll(variables);
    environment.putAll(given);
    return new Ended(ProgramOutput.of(shell), Files.readString(outputs), files);
  }
}

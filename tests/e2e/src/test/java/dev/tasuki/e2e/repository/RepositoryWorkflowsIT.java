package dev.tasuki.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.e2e.install.ClassArchives;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of both workflows of a new repository, with the release archive and Git. */
final class RepositoryWorkflowsIT {

  private static final String GITHUB = ".github/workflows/runbooks.yml";

  @TempDir static Path folder;

  /** The last commit widens a parameter. */
  @BeforeAll
  static void createAndCommit() throws IOException {
    var _ =
        shell(
                """
                '%s' new --repository .
                cp ci/install-tasuki.sh ../as-created.sh
                sed -i "s|^url=.*|url='%s'|; s|^sha256=.*|sha256=$(sha256sum <'%s' | cut -c 1-64)|" ci/install-tasuki.sh
                git init -q -b main && git config user.name Test && git config user.email test@example.com
                git add -A && git commit -q -m Begin
                sed -i 's/min: 3/min: 0/' runbooks/free-disk.yaml && git commit -q -a -m Widen
                """
                    .formatted(
                        SharedRelease.launcher(),
                        SharedRelease.ARCHIVE.toUri(),
                        SharedRelease.ARCHIVE))
            .ofSuccess();
  }

  @Test
  void theGitHubWorkflowPassesAndShowsTheChangesInItsSummary() throws IOException {
    StringBuilder job =
        new StringBuilder(
            "export RUNNER_TEMP=$PWD/.. GITHUB_PATH=../path GITHUB_STEP_SUMMARY=../summary\n");
    for (JsonNode step : workflow(GITHUB).at("/jobs/runbooks/steps")) {
      if (step.has("run")) {
        job.append(
            "bash -e -c '%s'\nPATH=$(cat ../path):$PATH\n".formatted(step.get("run").asText()));
      }
    }
    job.append(
        "tasuki new --repository ../second && diff ../second/runbook.schema.json <(tasuki schema)\n");

    assertThat(shell(job.toString()).ofSuccess())
        .contains("no problems", "all passed", "already formatted");
    assertThat(folder.resolve("summary"))
        .content()
        .contains("### Parameters and limits", "min: 3 → 0");
    assertThat(repository().resolve("reports/junit")).isDirectoryContaining("glob:**.xml");
    assertThat(shell("git status --porcelain").ofSuccess()).isEmpty();
  }

  @Test
  void theGitLabJobsPassAndLeaveTheirArtifacts() throws IOException {
    // An archive that only links to the shared command saves unpacking the release again.
    JsonNode pipeline = workflow(".gitlab-ci.yml");
    String jobs =
        Stream.of("/default/before_script", "/check/script", "/changes/script")
            .flatMap(place -> pipeline.at(place).valueStream())
            .map(JsonNode::asText)
            .collect(Collectors.joining("\n"));

    var _ =
        shell(
                """
                git clone -q . ../gitlab && cd ../gitlab
                mkdir -p ../light/bin && ln -s '%s' ../light/bin && tar -C .. -czf ../light.tgz light
                sed -i "s|^url=.*|url=file://$PWD/../light.tgz|; s|^sha256=.*|sha256=$(sha256sum <../light.tgz | cut -c 1-64)|" ci/install-tasuki.sh
                export CI_PROJECT_DIR=$PWD CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD^)
                """
                        .formatted(SharedRelease.launcher())
                    + jobs)
            .ofSuccess();

    Path clone = folder.resolve("gitlab");
    assertThat(clone.resolve(pipeline.at("/changes/artifacts/paths/0").asText()))
        .content()
        .contains("min: 3 → 0");
    assertThat(clone.resolve(pipeline.at("/check/artifacts/reports/codequality").asText()))
        .hasContent("[]");
    assertThat(clone.resolve("reports/junit")).isDirectoryContaining("glob:**.xml");
  }

  @Test
  void nothingIsInstalledWithoutAnAddressOrWithAnotherChecksum() throws IOException {
    ProgramOutput unset = shell("sh ../as-created.sh ../nothing");
    ProgramOutput other =
        shell(
            "sed \"s|^url=.*|url=file://$PWD/README.md|\" ci/install-tasuki.sh | sh -s ../nothing");

    assertThat(unset.text()).contains("Set url and sha256");
    assertThat(other.text()).contains("The download has the checksum");
    assertThat(List.of(unset.code(), other.code())).containsOnly(1);
    assertThat(folder.resolve("nothing")).doesNotExist();
  }

  @Test
  void actionlintAcceptsTheWorkflow() throws IOException {
    assertThat(
            shell(
                "'" + OtherPrograms.fetch(TestTools::fetchActionlint) + "' -shellcheck= " + GITHUB))
        .isEqualTo(new ProgramOutput(0, ""));
  }

  private static JsonNode workflow(String file) throws IOException {
    return ShownConfiguration.yaml(Files.readString(repository().resolve(file)));
  }

  private static Path repository() throws IOException {
    return Files.createDirectories(folder.resolve("runbooks"));
  }

  private static ProgramOutput shell(String commands) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-e", "-c", commands).directory(repository().toFile());
    shell.environment().putAll(SharedRelease.VARIABLES);
    shell.environment().putAll(ClassArchives.shared().variables());
    shell.environment().put("TMPDIR", folder.toString());
    return ProgramOutput.of(shell);
  }
}

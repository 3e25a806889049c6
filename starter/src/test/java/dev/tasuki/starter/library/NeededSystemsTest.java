package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.StarterStores;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NeededSystemsTest {
  private static final String HEAD = "title: Care\ncategory: pod\nowner: '@sre'\ntarget: none\n";

  @TempDir Path folder;

  private void start(String step, Mode mode) throws IOException {
    start(step, mode, Target.none());
  }

  private void start(String step, Mode mode, Target target) throws IOException {
    List<SourceText> files =
        List.of(
            new SourceText(
                "care.yaml", "runbook: care\n" + HEAD + "steps: [ { id: one, " + step + " } ]"),
            new SourceText(
                "inner.yaml",
                "runbook: inner\n" + HEAD + "steps: [ { id: deep, action: alert.state } ]"));
    FilesChecker.Checked checked = FilesChecker.check(List.of(files), StandardCatalogue.get());
    PinnedRunbook runbook =
        Optional.ofNullable(checked.runbooks().get("care"))
            .orElseThrow(() -> new AssertionError(checked.problems()))
            .pin();
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            systems: { hub: { kind: github, token: 'env:A', projects: { ops: acme/ops } } }
            clusters: { prod-a: { in-cluster: true, environment: production } }
            alerts:
              main: { source: alertmanager, tokens: [env:C], targets: [prod-a], poll: { cluster: prod-a } }
            runners:
              hosts:
                ssh: { hosts: [app-1], known-hosts: known_hosts }
                identities: { look: { user: look, key: env:B, reads: true } }
                runbooks: [care]
            """
                + StarterStores.settings("none"));
    new ConfiguredTargets(
            ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow())
        .checkStart(runbook, target, mode);
  }

  @Test
  void aRunWhoseScriptWouldBeRefusedDoesNotStart() {
    assertThatThrownBy(
            () -> start("action: script.read, with: { runner: hosts, script: df }", Mode.EXECUTE))
        .hasMessageContainingAll("nothing was started", "runners.hosts.ungated");
  }

  @Test
  void theLocalRunnerIsRefusedAlthoughAWorkerMayDeclareOthers() {
    String step = "action: script.read, with: { runner: local, script: df }";
    assertThatThrownBy(() -> start(step, Mode.EXECUTE))
        .hasMessageContainingAll("nothing was started", "only in \"tasuki run\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "action: ticket.find, with: { project: other }",
        "action: pager.get, with: { key: k, system: '${run.id}' }",
        "run: inner",
        "action: mail.send, with: { to: [aiko], subject: a, body: b }",
        "action: phone.call, with: { person: aiko, message: a }",
        "action: service.describe, with: { name: shop }",
        "steps: [ { wait: 1s } ], finally: [ { id: last, action: alertmanager.unsilence, with: { key: k } } ]",
        "action: ticket.update, with: { id: A-1 }, undo: [ { id: back, action: alertmanager.unsilence, with: { key: k } } ]"
      })
  void aRunThatWouldMissASystemMayOnlyDiagnose(String step) throws IOException {
    start(step, Mode.DIAGNOSE);
    Text message = ((RunbookException) catchThrowable(() -> start(step, Mode.EXECUTE))).text();
    assertThat(message.english())
        .startsWith("nothing was started")
        .endsWith("for runs without a target; add one under systems");
    assertThat(message.in(Locale.JAPANESE)).contains("開始していません", "systems に追加");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "action: ticket.find, with: { project: ops }",
        "action: ticket.find, with: { project: '${run.id}' }",
        "action: script.hosts, with: { runner: hosts }",
        "action: script.read, with: { runner: hosts, script: df }, gate: Look",
        "action: script.read, with: { runner: hosts, script: df }, on-failure: continue",
        "action: script.read, with: { runner: only-on-a-worker, script: df }",
        "action: alert.state, on-failure: continue"
      })
  void aRunStartsIfItHasItsSystemsOrCanDoWithout(String step) {
    assertThatCode(() -> start(step, Mode.EXECUTE)).doesNotThrowAnyException();
  }

  @Test
  void aPolledAlertmanagerServesTheReadsOfItsClusterButNoSilence() throws IOException {
    Target cluster = new Target("prod-a", "cluster", "", "", "production", "");
    start("action: alertmanager.query", Mode.EXECUTE, cluster);
    assertThatThrownBy(
            () -> start("action: alertmanager.unsilence, with: { key: k }", Mode.EXECUTE, cluster))
        .hasMessageEndingWith("add one under systems");
  }
}

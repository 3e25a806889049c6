package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.plugin.CompiledPlugin;
import dev.tasuki.activities.plugin.LoadedPlugins;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the run hears of a compiled plug-in, beside a handler that is built into the worker. */
final class PluginActivityTest {
  private static final RecordingCredentials CREDENTIALS = new RecordingCredentials();

  @AutoClose private static LoadedPlugins plugins;
  @AutoClose private static ThroughTemporal temporal;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    PluginJars.compiled(
        folder.resolve("own.jar"),
        CompiledPlugin.change(
            "Good",
            """
            public Probe<Out> probe(In in, Context c) { return Probe.happened(new Out("" + c.before())); }
            """,
            """
            switch (how) {
              case "refuse": c.fence(); throw new Refusal("It is locked.");
              case "huge": return "a".repeat(100_000);
              default: return how;
            }
            """),
        CompiledPlugin.change(
            "Broken", "static int port = Integer.parseInt(\"eighty\");", "return how;"));
    plugins = LoadedPlugins.load(OwnActions.NONE.withFolder(folder));
    temporal =
        new ThroughTemporal(
            new ActionActivity(
                CompiledPlugin.handlers(plugins, new RecordingHandler()),
                List.of(),
                CREDENTIALS,
                _ -> {},
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Journal.NONE));
  }

  @Test
  void anApprovedChangeRuns() {
    ActionCall call = Calls.of("how", "done");
    Look look = temporal.call(ActionPhase.LOOK.activityOf("own.good"), call, Look.class);

    assertThat(
            temporal
                .call("own.good", Calls.approved(call, look.facts()), ActionAnswer.class)
                .output())
        .containsEntry("text", "done");
  }

  @Test
  void aRefusalLeavesNothingToUndo() {
    FailureDetails failure = temporal.failureOf("own.good", Calls.of("how", "refuse"));

    assertThat(failure.messageText().english()).isEqualTo("It is locked.");
    assertThat(failure.untouched()).isTrue();
  }

  @Test
  void aHugeOutputIsAnUnknownOutcomeWhoseProbeGetsTheEarlierFacts() {
    ActionCall call = Calls.of("how", "huge");
    FailureDetails failure = temporal.failureOf("own.good", call);

    assertThat(failure.code()).isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
    assertThat(
            temporal.call(
                ActionPhase.PROBE.activityOf("own.good"),
                Calls.hinted(call, failure.noted()),
                ProbeAnswer.class))
        .isEqualTo(
            new ProbeAnswer.Happened(
                new ActionAnswer(new TreeMap<>(Map.of("text", "{\"count\":3}")), true)));
  }

  @Test
  void anUndoDoesNotRestoreAMaskedValue() {
    CREDENTIALS.aside = true;
    try {
      assertThat(
              temporal
                  .failureOf("own.good", Calls.of("how", "key=[secret]"))
                  .messageText()
                  .english())
          .contains("masked");
      assertThat(
              temporal
                  .call("own.good", Calls.of("how", "key=secret"), ActionAnswer.class)
                  .changed())
          .isTrue();
    } finally {
      CREDENTIALS.aside = false;
    }
  }

  @ParameterizedTest
  @CsvSource({"own.broken, eighty", "own.absent, plugins.folder"})
  void anUnusablePluginSaysWhyAndOtherHandlersWork(String action, String why) {
    FailureDetails failure = temporal.failureOf(action, Calls.of("how", "done"));

    assertThat(failure.messageText().english()).contains(why);
    assertThat(failure.untouched()).isTrue();
    assertThat(
            temporal
                .call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class)
                .changed())
        .isTrue();
  }

  @Test
  void aNameThatTwoHandlersHaveIsRefused() {
    HandlerList both =
        CompiledPlugin.handlers(plugins, plugins.handlers(CompiledPlugin.UNCONNECTED).getFirst());

    assertThat(both.find("own.good")).isEmpty();
    assertThat(both.missing("own.good")).hasMessageContaining("remove one");
  }
}

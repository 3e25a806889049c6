package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThreadOutputTest {
  private final Instant now = Instant.now();
  private final Path folder;
  private final SharedStore store;
  @AutoClose private final SlackFixture fixture = new SlackFixture();

  ThreadOutputTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    store = new PayloadFolder(folder);
    OutputLine line = new OutputLine(1, OutputChannel.STDOUT, "up 3 days");
    new ScriptLogs(store, Views.RUN, Views.REFERENCE.firstRunId())
        .write(
            new ScriptLog(
                ScriptLogs.idOf("first"),
                "line1",
                "web-1",
                now,
                true,
                Optional.empty(),
                0,
                0,
                List.of(line)));
  }

  @Test
  void aStepsOutputIsPostedOnceEvenIfTheRunNeverHeardOfTheMessage() {
    announce(run(OneOff.ID, StepState.RUNNING), new TreeMap<>());
    assertThat(shown()).doesNotContain("up 3 days");

    announce(run(OneOff.ID, StepState.DONE), new TreeMap<>());
    announce(run(OneOff.ID, StepState.DONE), new TreeMap<>());

    assertThat(shown()).containsOnlyOnce("up 3 days");
    assertThat(fixture.slack.messages().getLast().broadcast()).isFalse();
  }

  @Test
  void neitherAnOrdinaryRunNorARestrictedOneWithoutItsChannelPostsOutput() {
    announce(run("node-replace", StepState.DONE), new TreeMap<>());
    Occasion restricted = new Occasion("", false, Optional.of("@csirt"), Optional.empty());
    fixture
        .announcer(Locale.ENGLISH, Optional.of(store))
        .run(
            new Announcement(run(OneOff.ID, StepState.DONE), Views.REFERENCE, new TreeMap<>())
                .on(Optional.of(restricted)));

    assertThat(fixture.slack.messages()).hasSize(1);
  }

  @Test
  void aFailingStoreLeavesPostedOutputAndOtherwiseSaysWhereToLook() throws IOException {
    SortedMap<String, String> known = announce(run(OneOff.ID, StepState.DONE), new TreeMap<>());
    try (Stream<Path> files = Files.walk(folder)) {
      Files.writeString(files.filter(Files::isRegularFile).findFirst().orElseThrow(), "{");
    }

    announce(run(OneOff.ID, StepState.DONE), known);
    assertThat(shown()).contains("up 3 days");
    announce(Views.replacing(run(OneOff.ID, StepState.DONE), "line1", "line2"), known);
    assertThat(shown()).contains("/runbook logs " + Views.RUN + " line2");
  }

  private SortedMap<String, String> announce(RunView view, SortedMap<String, String> known) {
    return fixture
        .announcer(Locale.ENGLISH, Optional.of(store))
        .run(new Announcement(view, Views.REFERENCE, known))
        .messages();
  }

  private String shown() {
    return Json.write(fixture.slack.messages());
  }

  private RunView run(String runbook, StepState state) {
    SortedMap<String, Object> json = Json.tree(Views.running(now, ""));
    json.put("runbook", runbook);
    json.put(
        "steps",
        List.of(
            new StepView(
                "line1",
                0,
                "action",
                "uptime",
                "script.run",
                state,
                Text.EMPTY,
                1,
                Optional.empty(),
                Optional.empty())));
    return Json.convert(json, RunView.class);
  }
}

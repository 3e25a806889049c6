package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The ways on from a step that is held. */
class HeldStepCommandsTest {
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  @Test
  void retryNamesTheHeldStepByItselfWithTheRevisionThatWasShown() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.held());
    starter.answer(
        "POST " + ShownRun.WHOLE + "/commands", 200, new Answer(true, Text.literal("tried again")));
    CommandRun run = starter.run("retry", "7f3a");
    assertThat(run.code).isZero();
    CommandRequest sent = starter.sent(CommandRequest.class);
    assertThat(sent.step()).isEqualTo("drain");
    assertThat(sent.revision()).isEqualTo(3);
    assertThat(sent.wayOn()).isEqualTo(WayOn.RETRY);
  }

  @Test
  void closeNeedsOnlyTheRunAndAReasonAndOrdersNoUndo() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.held());
    starter.answer(
        "POST " + ShownRun.WHOLE + "/commands", 200, new Answer(true, Text.literal("closed")));
    assertThat(starter.run("close", "7f3a").code).isEqualTo(2);
    assertThat(starter.run("close", "7f3a", "--reason", "fixed in Git").code).isZero();
    CommandRequest sent = starter.sent(CommandRequest.class);
    assertThat(sent.wayOn()).isEqualTo(WayOn.CLOSE);
    assertThat(sent.undo()).isFalse();
    assertThat(sent.step()).isEqualTo("drain");
  }

  @Test
  void retryHasAnOpenApprovalRequestAskedAgainOnlyIfItIsNamed() {
    RunPage page = ShownRun.asking();
    starter.answer("GET " + ShownRun.RUN, 200, page);
    starter.answer(
        "POST " + ShownRun.WHOLE + "/commands", 200, new Answer(true, Text.literal("asked again")));
    OpenApproval open = page.view().open().approvals().getFirst();
    assertThat(starter.run("retry", "7f3a").code).isNotZero();
    assertThat(starter.run("retry", "7f3a", open.gate()).code).isZero();
    CommandRequest sent = starter.sent(CommandRequest.class);
    assertThat(sent.step()).isEqualTo(open.gate());
    assertThat(sent.revision()).isEqualTo(open.revision());
  }

  @Test
  void retryTakesOtherInputs() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.held());
    starter.answer(
        "POST " + ShownRun.WHOLE + "/commands", 200, new Answer(true, Text.literal("tried again")));
    assertThat(starter.run("retry", "7f3a", "--input", "node").code).isEqualTo(2);
    CommandRun run =
        starter.run("retry", "7f3a", "drain", "--input", "node=n2", "--input", "force=true");
    assertThat(run.code).isZero();
    CommandRequest sent = starter.sent(CommandRequest.class);
    assertThat(sent.fields()).isEqualTo(new TreeMap<>(Map.of("node", "n2", "force", "true")));
  }

  @Test
  void doneByHandSaysWhereItCanBeSeenAndFillsInWhatIsRead() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.held());
    starter.answer(
        "POST " + ShownRun.WHOLE + "/commands", 200, new Answer(true, Text.literal("noted")));
    CommandRun bare = starter.run("done", "7f3a", "--reason", "x");
    assertThat(bare.code).isEqualTo(2);
    assertThat(bare.err).contains("needs --proof REF");
    CommandRun run = starter.run("done", "7f3a", "n=3", "of=a", "--proof", "T-1", "--reason", "x");
    assertThat(run.code).isZero();
    CommandRequest sent = starter.sent(CommandRequest.class);
    assertThat(sent.step()).isEqualTo("drain");
    assertThat(sent.proof()).isEqualTo("T-1");
    assertThat(sent.fields()).isEqualTo(new TreeMap<>(Map.of("n", "3", "of", "a")));
  }

  @Test
  void abortAfterChangesMustSayWhatBecomesOfThem() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.held());
    starter.answer(
        "POST " + ShownRun.RUN + "/commands", 200, new Answer(true, Text.literal("aborting")));
    assertThat(starter.run("abort", "7f3a", "--reason", "x").code).isEqualTo(2);
    assertThat(starter.bodies("POST")).isEmpty();
    assertThat(starter.run("abort", "7f3a", "--undo", "--reason", "x").code).isZero();
    assertThat(starter.bodies("POST").getFirst())
        .contains("\"wayOn\":\"abort\"", "\"undo\":true", "\"step\":\"\"");
  }
}

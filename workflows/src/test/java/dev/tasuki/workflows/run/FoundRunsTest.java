package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.Copy;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import io.temporal.api.enums.v1.EventType;
import io.temporal.client.WorkflowStub;
import io.temporal.common.SearchAttributes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** By what runs are found without asking them. */
final class FoundRunsTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final PinnedRunbook GATED = SampleRunbooks.of(gated(action("drain", "drain")));

  @Test
  void aRunKeepsTheStateInItsTagsUpToDate() throws Exception {
    WorkflowStub run = start(GATED, ID, false);
    await(run, view -> !view.open().approvals().isEmpty());

    assertThat(found(run).get(RunTags.KEY))
        .containsExactly(
            "state:waiting",
            "target:prod-a",
            "mode:execute",
            "environment:production",
            "requester:ichiro",
            "category:node",
            "account:prod",
            "temporary:no",
            "rules:" + RuleChange.LATEST);
    assertThat(found(run).get(RunAttributes.RUN_STATE)).isNull();
    assertThat(upserts()).isEqualTo(1);
    replays(ID);
  }

  @Test
  void aRunOfTheFirstReleaseKeepsItsOwnAttributesUpToDate() throws Exception {
    WorkflowStub run = start(ID, input(Optional.empty()));
    await(run, view -> !view.open().approvals().isEmpty());

    assertThat(found(run).get(RunAttributes.RUN_STATE)).isEqualTo("waiting");
    assertThat(found(run).get(RunAttributes.TARGET)).isEqualTo("prod-a");
    assertThat(found(run).get(RunTags.KEY)).isNull();
    assertThat(upserts()).isEqualTo(1);
    replays(ID);
  }

  @Test
  void aStoredStartMayAskTheRunToSayItsFirstStateAgain() throws Exception {
    WorkflowStub run = start(ID, input(Optional.of(new RunTags(true, true, List.of()))));
    await(run, view -> !view.open().approvals().isEmpty());

    assertThat(found(run).get(RunTags.KEY))
        .containsExactly("state:waiting", "rules:" + RuleChange.LATEST);
    assertThat(upserts()).isEqualTo(2);
    replays(ID);
  }

  @Test
  void aChangeThatIsNotVerifiedSaysSoInItsTags() throws Exception {
    WorkflowStub run = start(SampleRunbooks.of(SampleRunbooks.done("false")), ID, false);

    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(found(run).get(RunTags.KEY)).contains("state:done", "verified:false");
    replays(ID);
  }

  @Test
  void aFailedCheckSaysSoInItsTags() throws Exception {
    WorkflowStub run =
        start(
            SampleRunbooks.of(
                SampleRunbooks.check("first", "true", OnFailure.UNDO),
                SampleRunbooks.check("second", "state.first != 'done'", OnFailure.UNDO)),
            ID,
            false);

    assertThat(run.getResult(RunOutcome.class).caveat()).contains("check-failed");
    assertThat(found(run).get(RunTags.KEY)).contains("state:refused", "caveat:check-failed");
    replays(ID);
  }

  @Test
  void tagsStayWithinWhatTemporalTakes() {
    StartRecord start = record(GATED, ID);
    String longest = "長".repeat(300);
    StartRecord wordy =
        Copy.of(start)
            .with("target", new Target(longest, "cluster", longest, "", longest, ""))
            .with("reason", "")
            .result();
    List<String> tags =
        RunTags.of(true, GATED.definition(), wordy, longest).in(RunState.HANDED_OVER);

    assertThat(tags).allMatch(tag -> tag.length() <= 255);
    assertThat(tags).anyMatch(tag -> tag.equals(RunTags.tag("target", longest)));
    assertThat(Json.write(tags).getBytes(UTF_8)).hasSizeLessThan(2_048);
  }

  private static RunInput input(Optional<RunTags> tags) {
    return new RunInput(KEYS.signer().sign(record(GATED, ID)), GATED, false, tags);
  }

  private static SearchAttributes found(WorkflowStub run) {
    return run.describe().getTypedSearchAttributes();
  }

  private long upserts() {
    return temporal.getWorkflowClient().fetchHistory(ID).getEvents().stream()
        .filter(
            event -> event.getEventType() == EventType.EVENT_TYPE_UPSERT_WORKFLOW_SEARCH_ATTRIBUTES)
        .count();
  }
}

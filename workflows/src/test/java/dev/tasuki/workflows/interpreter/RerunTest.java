package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.withScripts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.ItemCount;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which items a new run on the unfinished items takes, and what its request says of them. */
final class RerunTest {
  private static final ExecutionReport DONE =
      new ExecutionReport.Succeeded(new ActionAnswer(new TreeMap<>(), true));
  private static final ExecutionReport FAILED = new ExecutionReport.Failed(Text.literal("exit 3"));
  private static final ExecutionReport LOST = new ExecutionReport.Lost(Text.literal("rebooted"));

  private static Step.Loop loop(String as, String list, String tolerate, Step... steps) {
    return new Step.Loop(
        head(as + "s", OnFailure.HOLD),
        new Expression(list),
        as,
        1,
        50,
        1,
        List.of(steps),
        Cover.NONE,
        Optional.empty(),
        OnTimeout.HOLD,
        List.of(),
        ItemCount.parse(tolerate),
        Optional.empty());
  }

  private static Step script(String id, String host) {
    return with(action(id, "script"), "host", host);
  }

  private static PinnedRunbook gated(Step... steps) {
    return withScripts(gatedGroup("all", steps));
  }

  private static World reporting(PinnedRunbook runbook, ExecutionReport... reports) {
    World world = World.of(runbook);
    Stream.of(reports).forEach(it -> world.reports("script", it));
    return world.go().approve(World.HANAKO);
  }

  private static OpenApproval again(World first, PinnedRunbook runbook) {
    return World.rerunning(first, runbook).go().view().open().approvals().getFirst();
  }

  private static World rerun(World first, PinnedRunbook runbook, ExecutionReport... reports) {
    World world = World.rerunning(first, runbook);
    Stream.of(reports).forEach(it -> world.reports("script", it));
    return world.go().approve(World.HANAKO);
  }

  private static World aborted(World world) {
    return world.abort(world.view().open().held().getFirst().path(), false).ended(RunState.ABORTED);
  }

  private static List<String> hosts(OpenApproval request) {
    return request.steps().stream().map(it -> String.valueOf(it.input().get("host"))).toList();
  }

  private static List<String> said(OpenApproval request) {
    return request.loops().stream().map(one -> one.earlierText().english()).toList();
  }

  @Test
  void aRunIsFoundByTheItemsThatItHasBegun() {
    PinnedRunbook runbook =
        gated(loop("host", "['h1', 'h2', 'h3']", "", script("drain", "${host}")));

    assertThat(reporting(runbook, DONE, FAILED).objects())
        .contains("h1", "h2")
        .doesNotContain("h3");
  }

  @Test
  void anAbortedRolloutIsFinishedAndTheRequestAndTheResultNameWhatIsLeftOut() {
    PinnedRunbook runbook =
        gated(loop("host", "['w1', 'w2', 'w3', 'w4', 'w5', 'w6']", "", script("s", "${host}")));
    World first = aborted(reporting(runbook, DONE, DONE, DONE, FAILED));
    String leftOut = "it leaves out 3 items that were done or are new in the list: w1, w2, w3.";

    OpenApproval request = again(first, runbook);
    RunView end = rerun(first, runbook, DONE, DONE, DONE).ended(RunState.DONE).view();

    assertThat(hosts(request)).containsExactly("w4", "w5", "w6");
    assertThat(request.ask()).endsWith(" (3/6)");
    assertThat(said(request).getFirst()).endsWith("It covers 3 of 6 items; " + leftOut);
    assertThat(end.result().english())
        .isEqualTo("hosts: this run covered 3 of 6 items; " + leftOut);
    assertThat(end.results().caveat()).isEmpty();
  }

  @Test
  void aLoopThatHadNotBegunTakesItsWholeListAndOneWithoutUnfinishedItemsIsRepeated() {
    PinnedRunbook runbook =
        gated(
            loop("db", "['d1']", "", script("r", "${db}")),
            loop("stop", "['h1', 'h2', 'h3']", "", script("s", "stop ${stop}")),
            loop("start", "['h1', 'h2', 'h3']", "", script("t", "start ${start}")));

    OpenApproval request = again(aborted(reporting(runbook, DONE, DONE, FAILED)), runbook);

    assertThat(hosts(request))
        .containsExactly("d1", "stop h2", "stop h3", "start h1", "start h2", "start h3");
    assertThat(said(request).getFirst()).contains("runs on its whole list again");
    assertThat(said(request).getLast()).contains("had not begun");
  }

  @Test
  void aRerunOfARerunTakesNoItemThatTheFirstRunHasFinished() {
    PinnedRunbook runbook =
        gated(
            loop("stop", "['h1', 'h2', 'h3']", "1", script("s", "stop ${stop}")),
            loop("start", "['h1', 'h2', 'h3']", "1", script("t", "start ${start}")));
    World first = reporting(runbook, DONE, FAILED, DONE, DONE, DONE, FAILED).ended(RunState.DONE);

    World second = aborted(rerun(first, runbook, FAILED, FAILED));

    assertThat(hosts(again(second, runbook)))
        .containsExactly("stop h2", "stop h3", "start h2", "start h3");
  }

  @Test
  void eachFailedItemGetsItsOwnUnfinishedInnerItems() {
    Step services = loop("service", "['a', 'b']", "100%", script("restart", "${host}/${service}"));
    PinnedRunbook runbook =
        gated(
            loop("host", "['h1', 'h2', 'h3', 'h4']", "100%", script("drain", "${host}"), services));
    World first = reporting(runbook, DONE, FAILED, DONE, DONE, DONE, FAILED, FAILED);

    assertThat(hosts(again(first.ended(RunState.DONE), runbook)))
        .containsExactly("h1", "h1/a", "h2", "h2/b", "h3", "h3/a", "h3/b");
  }

  @Test
  void theRequestNamesTheInnerChangesThatRunAgain() {
    Step hosts = loop("host", "ring", "", script("update", "${host}"));
    PinnedRunbook runbook =
        gated(loop("ring", "[['h1', 'h2'], ['h3']]", "1", hosts, script("check", "${ring[0]}")));
    OpenApproval request = again(reporting(runbook, DONE, DONE, FAILED), runbook);

    assertThat(hosts(request)).containsExactly("h1", "h2", "h1");
    assertThat(said(request).getFirst()).contains("3 changes", "h1: update, h2: update");
  }

  @Test
  void anUnknownOutcomeIsLeftOutByNameAndMakesTheResultIncomplete() {
    PinnedRunbook runbook =
        gated(
            loop("db", "['d1', 'd2']", "1", script("s", "${db}")),
            loop("web", "['w1', 'w2', 'w3']", "", script("t", "${web}")));
    World first = reporting(runbook, FAILED, DONE, DONE, LOST).pass(Duration.ofMinutes(1));
    String unknown = first.view().open().held().getFirst().path();
    OpenApproval request = again(first.abort(unknown, false).ended(RunState.ABORTED), runbook);
    World second = rerun(first, runbook, DONE, DONE).ended(RunState.DONE);
    assertThat(second.view().results().caveat()).contains(RunState.INCOMPLETE);

    assertThat(hosts(request)).containsExactly("d1", "w3");
    assertThat(said(request).getLast()).contains("1 item whose outcome is unknown: w2");
  }

  @Test
  void theRequestCountsTheFailedItemsThatTheListNoLongerHas() {
    Step update = script("s", "${host}");
    World first = reporting(gated(loop("host", "['h1', 'h2', 'h3']", "2", update)), FAILED, FAILED);
    OpenApproval request = again(first, gated(loop("host", "['h2', 'h3']", "2", update)));

    assertThat(hosts(request)).containsExactly("h2");
    assertThat(said(request).getFirst())
        .endsWith(
            "1 unfinished item that is no longer in the list; it leaves out 1 item that was done or is new in the list: h3.");
  }
}

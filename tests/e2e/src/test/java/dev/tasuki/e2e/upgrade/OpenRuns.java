package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Runs in every state in which an upgrade may find them, each on a node of its own. */
final class OpenRuns {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final Sandbox sandbox;
  private final Open asked;
  private final Open clicked;
  private final Open paused;
  private final Open notSent;
  private final Open notAnswered;
  private final Open held;
  private final Open parent;
  private final Open holder;
  private final Open waiting;
  private final Barrier cordon;
  private final Barrier termination;

  /** One of them, and the node that it replaces. */
  private record Open(Recovery recovery, String run) {
    void assertReplacedOnce() {
      recovery.assertReplacedOnce(recovery.awaitEnd(run));
    }
  }

  /** Begins them, and waits until each stands where it is to stand. */
  OpenRuns(Sandbox sandbox) {
    this.sandbox = sandbox;
    Recovery first = Recovery.ofSomeNode(sandbox);
    this.cordon = first.holdCordon(Moment.BEFORE_EFFECT);
    this.notSent = new Open(first, first.alert());
    Recovery second = Recovery.ofSomeNode(sandbox);
    this.termination = second.holdTermination(Moment.AFTER_EFFECT);
    this.notAnswered = new Open(second, second.alert());
    this.asked = alert();
    this.clicked = alert();
    this.paused = alert();
    this.parent = start("node-care");
    this.held = start("impatient-replace");
    this.holder = alert();
    Recovery same = holder.recovery();
    Recovery later =
        new Recovery(
            sandbox,
            same.node(),
            same.instance(),
            same.pods(),
            same.since().minus(Duration.ofHours(1)));

    first.approve(notSent.run());
    second.approve(notAnswered.run());
    cordon.awaitReached(PATIENCE);
    termination.awaitReached(PATIENCE);
    for (Open open : List.of(asked, clicked, paused, holder)) {
      assertThat(open.recovery().awaitApprovalRequest(open.run()).open().approvals()).isNotEmpty();
    }
    sandbox.blockEvictions();
    held.recovery().approve(held.run());
    turn("pause", paused.run());
    this.waiting = new Open(later, later.alert());
    later.await(
        waiting.run(),
        "waits for the lock",
        view -> view.open().locks().stream().anyMatch(lock -> lock.place() == 1));
    held.recovery().await(held.run(), "is held", view -> view.state() == RunState.HELD);
    // The released starter shows no child run, Slack does.
    assertThat(Await.until(PATIENCE, () -> question(child()).isPresent()))
        .as("%s asks", child())
        .isTrue();
  }

  private Open alert() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    return new Open(recovery, recovery.alert());
  }

  private Open start(String runbook) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run =
        ManualStart.execute(sandbox, runbook, Map.of("node", recovery.node()), "it is ill");
    return new Open(recovery, run);
  }

  private String child() {
    return parent.run() + ":replace";
  }

  /** What the worker's death does to the requests that are on their way. */
  void loseRequests() {
    cordon.drop();
    termination.drop();
  }

  /** Somebody approves in Slack; where no worker is there, that is not taken yet. */
  void click() {
    click(clicked.run());
  }

  private Optional<ChannelMessage> question(String run) {
    return sandbox.slack().fake().messages().reversed().stream()
        .filter(message -> Json.write(message.blocks()).contains(run))
        .filter(message -> Json.write(message.blocks()).contains(ApprovalReference.APPROVE))
        .findFirst();
  }

  private void click(String run) {
    ChannelMessage request = question(run).orElseThrow();
    try {
      sandbox
          .slack()
          .fake()
          .clickAs(
              sandbox.person(DemoPerson.HANAKO).slackUser(),
              request.ts(),
              ApprovalReference.APPROVE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Users answer everything, and each run comes to its end. */
  void finish() {
    sandbox.allowEvictions();
    click(asked.run());
    clicked.recovery().await(clicked.run(), "shows itself", view -> true);
    approveUnlessTaken(clicked);
    turn("resume", paused.run());
    paused.recovery().approve(paused.run());
    parent.recovery().approve(child());
    holder.recovery().abort(holder.run());
    HeldStep step =
        held.recovery()
            .await(held.run(), "is still held", view -> !view.open().held().isEmpty())
            .open()
            .held()
            .getFirst();
    Recovery.done(held.recovery().order(held.run(), DemoPerson.HANAKO, step, WayOn.RETRY));
    waiting.recovery().approve(waiting.run());

    for (Open open : List.of(asked, clicked, paused, notSent, notAnswered, held, parent, waiting)) {
      open.assertReplacedOnce();
    }
    assertThat(holder.recovery().awaitEnd(holder.run()).state()).isEqualTo(RunState.ABORTED);
  }

  /** The click may have waited for a worker, or not. */
  private static void approveUnlessTaken(Open open) {
    RunView view = open.recovery().await(open.run(), "shows itself", _ -> true);
    if (!view.open().approvals().isEmpty()) {
      open.recovery().approve(open.run());
    }
  }

  private void turn(String action, String run) {
    StarterApi.Answer[] last = new StarterApi.Answer[1];
    boolean taken =
        Await.until(
            PATIENCE,
            () -> {
              last[0] =
                  sandbox
                      .api()
                      .post(
                          "/api/v1/switches",
                          sandbox.person(DemoPerson.HANAKO),
                          Json.write(
                              new SwitchRequest(
                                  action,
                                  Optional.of(run),
                                  Optional.empty(),
                                  false,
                                  "an upgrade",
                                  UUID.randomUUID().toString())));
              return last[0].status() < 500;
            });
    assertThat(taken && last[0].status() == 200).as("%s %s: %s", action, run, last[0]).isTrue();
  }
}

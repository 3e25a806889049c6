package dev.tasuki.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Kills the worker once for the requests of many runs. A request can be held for a few seconds
 * only, so the runs are first lined up before their changes by a pause, and then let go together.
 */
final class SharedKills {
  /** Within the time that a worker waits for an answer. Who comes later gets another kill. */
  private static final Duration GATHERING = Duration.ofSeconds(8);

  /** What a worker knows of pauses may be so old, and nothing shows when it has heard. */
  private static final Duration PAUSE_TAKES_EFFECT = Duration.ofSeconds(5);

  private static final int PATIENCE_SECONDS = 180;

  private record AwaitedRequest(InterruptedAwsRun run, AwsChangeCase step, Barrier barrier) {}

  private final AwsRunsSandbox world;
  private final boolean killsFollow;
  private final List<AwaitedRequest> awaited = new ArrayList<>();

  /** The worker must be a process. Unless later rounds kill too, its successor runs in this JVM. */
  SharedKills(AwsRunsSandbox world, boolean killsFollow) {
    this.killsFollow = killsFollow;
    this.world = world;
  }

  void pause() {
    world.turnKillSwitch(DemoPerson.HANAKO, "pause");
    Await.pause(PAUSE_TAKES_EFFECT);
  }

  void interrupt(InterruptedAwsRun run, AwsChangeCase step) {
    String account = run.plan().account();
    if (run.plan().interruption() == AwsInterruption.ANSWER_LOST) {
      world
          .aws()
          .play(
              "faults: [{operation: %s, account: %s, fault: lost-answer, times: 1}]"
                  .formatted(step.operation(), account));
      return;
    }
    Barrier barrier =
        world
            .aws()
            .hold(
                request ->
                    request.changing()
                        && request.account().equals(account)
                        && request.operation().equals(step.operation()),
                run.plan().interruption() == AwsInterruption.KILLED_AFTER
                    ? Moment.AFTER_EFFECT
                    : Moment.BEFORE_EFFECT);
    awaited.add(new AwaitedRequest(run, step, barrier));
  }

  /** Ends the pause, and returns when each awaited request was hit. */
  void resumeAndKill() {
    world.turnKillSwitch(DemoPerson.HANAKO, "resume");
    world.turnKillSwitch(DemoPerson.TARO, "resume");
    int idle = 0;
    while (!awaited.isEmpty()) {
      // Short waits, since a long one asks seldom and would notice the first request late.
      if (Await.until(Duration.ofSeconds(1), () -> !arrived().isEmpty())) {
        var _ = Await.until(GATHERING, () -> arrived().size() == awaited.size());
        kill();
        idle = 0;
      } else if (++idle % 20 == 0) {
        // An earlier kill may have hit an attempt that had not sent its request yet.
        awaited.stream()
            .filter(request -> request.step().needsAPerson(false))
            .takeWhile(_ -> arrived().isEmpty())
            .forEach(request -> request.run().answerIfAsked(request.step()));
        assertThat(idle)
            .as(() ->
                "never sent: " + awaited.stream().map(request -> request.run().view()).toList())
            .isLessThan(PATIENCE_SECONDS);
      }
    }
  }

  private void kill() {
    world.sandbox().killWorker();
    System.out.printf(
        "killed the worker at %d of %d awaited requests%n", arrived().size(), awaited.size());
    for (AwaitedRequest request : arrived()) {
      if (request.run().plan().interruption() == AwsInterruption.KILLED_DURING) {
        request.barrier().release();
      } else {
        request.barrier().drop();
      }
      awaited.remove(request);
    }
    if (awaited.isEmpty() && !killsFollow) {
      world.sandbox().startWorker();
    } else {
      world.sandbox().startAsProcess(Application.WORKER);
    }
  }

  private List<AwaitedRequest> arrived() {
    return awaited.stream().filter(request -> request.barrier().reached()).toList();
  }
}

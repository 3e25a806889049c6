package dev.tasuki.bench;

import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * From an alert to the first approval request in Slack, part by part: the shipped {@code
 * node-replace}, with starter and worker as processes. Its own wait for the node is left out.
 */
final class AlertToApprovalRequest {

  private static final String OWN_WAIT = "recovers";

  /**
   * The shortest wait that ends like the usual five-minute wait: with two tries five seconds apart.
   */
  private static final String PATIENCE_OF_RUN = "10s";

  private static final String PERSON = "hanako";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int WARM = 2;

  private static final List<String> PARTS =
      List.of(
          "the alert is posted, until the run begins",
          "the checks before its own wait",
          "after that wait: reads, locks, premise, previews and policy",
          "from opening the approval request to its appearance in Slack",
          "**total**");

  private final Sandbox sandbox;
  private final String node;

  private AlertToApprovalRequest(Sandbox sandbox) {
    this.sandbox = sandbox;
    this.node = sandbox.makeNodeUnhealthy();
  }

  /** Starts the applications of the sandbox, and measures. */
  static String table(Sandbox sandbox, int rounds) throws IOException, InterruptedException {
    sandbox.configure(
        yaml -> yaml + "storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }\n");
    sandbox.startApplications();
    AlertToApprovalRequest alerts = new AlertToApprovalRequest(sandbox);
    List<List<Double>> times = new ArrayList<>();
    for (int round = 0; round < WARM + rounds; round++) {
      times.add(alerts.once());
    }
    StringBuilder text =
        new StringBuilder("| from alert to approval request | ms |\n| --- | --- |\n");
    IntStream.range(0, PARTS.size())
        .forEach(part -> {
          List<Double> all = times.stream().skip(WARM).map(one -> one.get(part)).toList();
          text.append("| %s | %s |\n".formatted(PARTS.get(part), Measurements.of(all).whole()));
        });
    return text.toString();
  }

  /** Milliseconds of each part. */
  private List<Double> once() throws InterruptedException {
    Instant posted = Instant.now();
    String alert =
        SampleAlert.nodeNotReady(
            sandbox.clusterName(),
            node,
            "firing",
            posted,
            new TreeMap<>(Map.of("tasuki_patience", PATIENCE_OF_RUN)));
    String run = sandbox.sendAlert(alert).runs().getFirst();
    Instant shown = asked(run);
    RunView view = view(run);
    StepView wait =
        view.steps().stream()
            .filter(step -> step.path().equals(OWN_WAIT))
            .findFirst()
            .orElseThrow();
    Instant opened = view.open().approvals().getFirst().asked();
    List<Double> parts =
        new ArrayList<>(
            List.of(
                millis(posted, view.start().at()),
                millis(view.start().at(), wait.started().orElseThrow()),
                millis(wait.ended().orElseThrow(), opened),
                millis(opened, shown)));
    parts.add(parts.stream().mapToDouble(Double::doubleValue).sum());
    abort(run);
    return parts;
  }

  /**
   * Returns when the run's approval request reached the channel. Does not query the run, to avoid
   * disturbing it.
   */
  private Instant asked(String run) throws InterruptedException {
    FakeSlack slack = sandbox.slack().fake();
    Instant latest = Instant.now().plus(PATIENCE);
    long version = 0;
    while (true) {
      Instant now = Instant.now();
      if (slack.messages().stream()
          .filter(message -> message.metadata().toString().contains(run))
          .anyMatch(message -> message.blocks().toString().contains(ApprovalReference.APPROVE))) {
        return now;
      }
      if (now.isAfter(latest)) {
        throw new IllegalStateException(run + " has not asked: " + view(run).progress().now());
      }
      version = slack.awaitNewer(version, Duration.ofSeconds(1));
    }
  }

  private void abort(String run) {
    CommandRequest abort = new CommandRequest("", 0, WayOn.ABORT, true, "measured", run);
    var _ =
        sandbox
            .api()
            .post("/api/v1/runs/" + run + "/commands", sandbox.person(PERSON), Json.write(abort));
    BooleanSupplier ended = () -> view(run).state().ended();
    if (!Await.until(PATIENCE, ended)) {
      throw new IllegalStateException(run + " has not ended: " + view(run).progress().now());
    }
  }

  private RunView view(String run) {
    return sandbox.api().run(run, sandbox.person(PERSON)).view();
  }

  private static double millis(Instant from, Instant to) {
    return Duration.between(from, to).toNanos() / 1e6;
  }
}

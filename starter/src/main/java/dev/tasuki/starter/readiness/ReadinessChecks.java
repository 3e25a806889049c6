package dev.tasuki.starter.readiness;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ReadinessReport.Obstacle;
import dev.tasuki.protocol.approval.RightsRequest;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.readiness.ReadinessPairs.Pair;
import dev.tasuki.starter.readiness.ReadinessWorkflow.Checked;
import dev.tasuki.starter.readiness.ReadinessWorkflow.Next;
import dev.tasuki.starter.readiness.ReadinessWorkflow.Turn;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a night. Whoever asks gets only the configured runs of the last night, each once.
 */
@Singleton
public final class ReadinessChecks implements ReadinessWorkflow.Steps {
  private static final Logger LOG = LoggerFactory.getLogger(ReadinessChecks.class);
  private static final Duration LONGEST_RUN = Duration.ofMinutes(5);

  private final NightlyChecks nights;
  private final ReadinessPairs pairs;
  private final Runbooks runbooks;
  private final Runs runs;
  private final LostRuns lost;
  private final TemporalRuns temporal;
  private final WorkflowClient client;
  private final Memories memories;
  private final Signer signer;
  private final Clock clock;
  private final ReadinessText text;

  ReadinessChecks(
      TasukiConfiguration configuration,
      NightlyChecks nights,
      ReadinessPairs pairs,
      Runbooks runbooks,
      Runs runs,
      LostRuns lost,
      TemporalRuns temporal,
      WorkflowClient client,
      Memories memories,
      Signer signer,
      Clock clock) {
    this.nights = nights;
    this.pairs = pairs;
    this.runbooks = runbooks;
    this.runs = runs;
    this.lost = lost;
    this.temporal = temporal;
    this.client = client;
    this.memories = memories;
    this.signer = signer;
    this.clock = clock;
    this.text = new ReadinessText(configuration.language());
  }

  private boolean isLatest(Instant night) {
    return nights.latest().equals(Optional.of(night));
  }

  @Override
  public Next next(Turn last) {
    Map.Entry<String, Pair> next = pairs.all().higherEntry(last.key());
    if (next == null || !isLatest(last.night())) {
      return new Next("", Optional.empty());
    }
    Target target = next.getValue().target();
    return new Next(
        next.getKey(),
        runbooks
            .find(next.getValue().runbook())
            .filter(_ -> target.isPlace())
            .map(runbook ->
                new RightsRequest.Sent(
                    signer.sign(new RightsRequest(target, runbook.pin(), runbook.roles())))));
  }

  @Override
  public Checked check(Turn turn) {
    Pair pair = pairs.all().get(turn.key());
    if (pair == null || !isLatest(turn.night())) {
      return new Checked(false, List.of());
    }
    List<String> reasons =
        new ArrayList<>(pair.target().isPlace() ? text.ofRights(turn.rights()) : List.of());
    Optional<RunStart> start = Optional.empty();
    try {
      reasons.addAll(pairs.obstacles(runbooks.get(pair.runbook()).pin(), pair.target()));
      start = pairs.run(pair, turn.night());
    } catch (RunbookException e) {
      reasons.add(pairs.words(e));
    }
    start = start.map(lost::current);
    start.flatMap(this::outcome).ifPresent(reasons::add);
    Optional<String> run = start.map(RunStart::id);
    List<Obstacle> found =
        reasons.stream()
            .map(why ->
                new Obstacle(pair.runbook(), pair.target().name(), Bounded.line(why, 300), run))
            .distinct()
            .toList();
    found.forEach(one -> LOG.warn("{} would not work: {}", pair.key(), one.why()));
    return new Checked(run.isPresent(), found);
  }

  /** What stopped the run; empty where nothing did, or it got as far as a form. */
  private Optional<String> outcome(RunStart start) {
    boolean late = clock.instant().isAfter(StarterTasks.askedAt().plus(LONGEST_RUN));
    try {
      if (runs.presence(start.id()) == RunPresence.NONE) {
        var _ = runs.start(start);
        throw StarterTasks.notYet();
      }
      RunView view = temporal.view(start.id());
      if (view.state().ended() || !view.open().held().isEmpty() || !view.open().forms().isEmpty()) {
        return text.ofRun(view);
      }
      if (late) {
        return Optional.of(text.late(view));
      }
      throw StarterTasks.notYet();
    } catch (RunbookException e) {
      if (late) {
        return Optional.of(pairs.words(e));
      }
      throw e;
    }
  }

  @Override
  public boolean end(Turn turn) {
    Optional<String> open =
        Optional.ofNullable(pairs.all().get(turn.key()))
            .map(pair -> lost.current(pair.runId(turn.night())))
            .filter(run -> runs.presence(run) == RunPresence.OPEN);
    open.ifPresent(run -> client.newUntypedWorkflowStub(run).cancel());
    return open.isPresent();
  }

  @Override
  public boolean tell(ReadinessReport report) {
    if (!isLatest(report.night())) {
      return false;
    }
    memories.tell(
        new Notice(
            Notice.Kind.READINESS,
            "",
            "",
            Optional.empty(),
            Text.literal(text.morning(report)),
            "tasuki schedules readiness"),
        List.of(ReadinessSettings.REQUESTER, report.night().toString()));
    return true;
  }
}

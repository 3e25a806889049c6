package dev.tasuki.workflows.failover;

import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.failover.Witness;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.failover.HeartbeatWorkflow.Beat;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import io.grpc.StatusRuntimeException;
import io.temporal.common.converter.DataConverterException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Says whether the standby could take over now. A standby finds that out itself, and the active
 * side reads its answer from the witness.
 *
 * @param comparison compares the keys and rules in the reports of processes with this side's
 * @param otherJournal says what is wrong with the other side's journal
 * @param reports whether this is a worker's round, which also sends the heartbeat or the answer
 */
public record StandbyCheckup(
    String cluster,
    Namespace namespace,
    SideHeartbeats heartbeats,
    Optional<Witness> witness,
    Function<List<String>, List<Diagnosis>> comparison,
    Supplier<Optional<Text>> otherJournal,
    boolean reports,
    InstantSource clock,
    Locale language)
    implements Checkup {
  /** Two heartbeats may be missing. */
  private static final Duration LATE = SideHeartbeats.EVERY.multipliedBy(3);

  /** S3 copies most objects within this time. */
  private static final Duration LATE_IN_STORE = Duration.ofMinutes(15);

  @Override
  public String part() {
    return FailoverSettings.KEY;
  }

  @Override
  public List<Diagnosis> look() {
    Replication now;
    try {
      now = namespace.replication();
    } catch (StatusRuntimeException e) {
      return List.of(Diagnosis.leftOut(part(), say("failover.unknown", e.getStatus().getCode())));
    }
    if (!now.clusters().contains(cluster)) {
      return List.of(
          Diagnosis.broken(
              part() + ".cluster",
              say("checkup.standby.other-cluster", cluster, String.join(", ", now.clusters())),
              say("checkup.standby.other-cluster.fix")));
    }
    if (!now.global() || now.clusters().size() < 2) {
      return List.of(wrong("checkup.standby.not-replicated"));
    }
    try {
      return now.active().equals(cluster) ? ofActiveSide(now) : ofStandby(now);
    } catch (IOException e) {
      return List.of(wrong("checkup.standby.store-away", e));
    }
  }

  private List<Diagnosis> ofActiveSide(Replication now) throws IOException {
    if (witness.isPresent() && witness.get().highest() > now.version()) {
      return List.of(wrong("checkup.standby.replaced"));
    }
    if (reports) {
      heartbeats.send(cluster, new Beat(clock.instant(), processes()));
    }
    List<Diagnosis> found = new ArrayList<>();
    for (String other : now.clusters()) {
      if (!other.equals(cluster)) {
        found.add(answerOf(other));
      }
    }
    return List.copyOf(found);
  }

  private Diagnosis answerOf(String standby) throws IOException {
    if (witness.isEmpty()) {
      return Diagnosis.leftOut(part(), say("checkup.standby.ask-there", standby));
    }
    Optional<Witness.Readiness> answer =
        witness.get().readiness(standby).filter(it -> !isOlder(it.at(), LATE));
    if (answer.isEmpty()) {
      return wrong("checkup.standby.silent", standby);
    }
    return answer.get().problems().isEmpty()
        ? Diagnosis.good(part(), say("checkup.standby.ready", standby))
        : wrong(
            "checkup.standby.not-ready",
            standby,
            JournalEntry.line(String.join("; ", answer.get().problems())));
  }

  private List<Diagnosis> ofStandby(Replication now) throws IOException {
    List<Diagnosis> problems = new ArrayList<>(ofTemporal());
    if (heartbeats.store().isPresent()
        && heartbeats.inStore(now.active()).filter(at -> !isOlder(at, LATE_IN_STORE)).isEmpty()) {
      problems.add(wrong("checkup.standby.store-late", LATE_IN_STORE.toMinutes()));
    }
    if (witness.isPresent() && witness.get().highest() < now.version()) {
      problems.add(wrong("checkup.standby.other-witness", witness.get().place(), now.active()));
    }
    List<String> processes = processes();
    for (String role : List.of(SharingCheckup.Member.WORKER, SharingCheckup.Member.STARTER)) {
      if (processes.stream().noneMatch(report -> SharingCheckup.isOf(role, report))) {
        problems.add(wrong("checkup.standby.no-process", role));
      }
    }
    otherJournal.get().ifPresent(why -> problems.add(wrong("checkup.standby.no-journal", why)));
    if (reports && witness.isPresent()) {
      witness
          .get()
          .report(
              cluster,
              new Witness.Readiness(
                  clock.instant(), problems.stream().map(Diagnosis::text).toList()));
    }
    if (problems.isEmpty()) {
      String key = witness.isPresent() ? "checkup.standby.ready" : "checkup.standby.ready-by-hand";
      return List.of(Diagnosis.good(part(), say(key, cluster)));
    }
    problems.addFirst(wrong("checkup.standby.could-not", cluster));
    return List.copyOf(problems);
  }

  private List<Diagnosis> ofTemporal() {
    Optional<Beat> beat;
    try {
      beat = heartbeats.inTemporal();
    } catch (DataConverterException | RunbookException e) {
      return List.of(wrong("checkup.standby.unreadable", CauseText.message(e)));
    }
    List<Diagnosis> problems = new ArrayList<>();
    if (beat.filter(it -> !isOlder(it.at(), LATE)).isEmpty()) {
      problems.add(wrong("checkup.standby.temporal-late", LATE.toMinutes()));
    }
    beat.ifPresent(it ->
        comparison.apply(it.processes()).stream().filter(Diagnosis::wrong).forEach(problems::add));
    return List.copyOf(problems);
  }

  private List<String> processes() {
    return SharingCheckup.reportsIn(
        heartbeats.client().getWorkflowServiceStubs(), namespace.place().namespace());
  }

  private boolean isOlder(Instant time, Duration age) {
    return time.plus(age).isBefore(clock.instant());
  }

  private Diagnosis wrong(String key, Object... arguments) {
    return Diagnosis.degraded(part(), say(key, arguments), say(key + ".fix"));
  }

  private String say(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }
}

package dev.tasuki.diagnosis.rule;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.Background;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The worst pod of a workload that fails, and its worst container. */
public record Failure(Situation situation, Workload workload, Pod pod, Container container) {

  /**
   * Lines that a program logs within this time of its last error are treated as part of its exit.
   */
  private static final Duration DYING = Duration.ofSeconds(5);

  public static Optional<Failure> of(Situation situation, Workload workload) {
    return situation.failing(workload).stream()
        .findFirst()
        .map(pod -> new Failure(situation, workload, pod, pod.worst()));
  }

  public Cluster cluster() {
    return situation.cluster();
  }

  /** Such as "container api of Deployment/api". */
  public Text where() {
    return container.init() && !container.sidecar()
        ? Text.of("diagnosis.init-container", container.name(), workload)
        : Text.of("diagnosis.container", container.name(), workload);
  }

  /** The messages of the pod's events with this reason, the latest first. */
  public Stream<String> events(String reason) {
    return cluster()
        .events(pod.resource())
        .filter(event -> event.is(reason) && event.concerns(container))
        .map(ApiEvent::message);
  }

  /** The error that ended the container, or else its last line. */
  public Optional<String> lastWords() {
    Optional<String> error = lastError().map(one -> one.event().text());
    if (error.isPresent() || previousLogIsMissing()) {
      return error;
    }
    return failedRun().reversed().stream()
        .map(LogEvent::text)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  /** Programs often name the cause first, and then say only that they give up. */
  public Optional<ErrorLine> lastError() {
    List<ErrorLine> errors = errors();
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    Instant dying = errors.getFirst().at().minus(DYING);
    return errors.reversed().stream()
        .filter(error -> error.namesACause() && !error.at().isBefore(dying))
        .findFirst()
        .or(() -> Optional.of(errors.getFirst()));
  }

  /** Those of the run that failed, the latest first. */
  public List<ErrorLine> errors() {
    ErrorTable table = situation.table(workload);
    return failedRun().reversed().stream()
        .filter(event -> event.answers().isEmpty())
        .flatMap(event -> ErrorLine.of(pod, container, event, table).stream())
        .filter(error -> !new Background(situation, workload).includes(error))
        .toList();
  }

  /** The log of the run that failed, if that was read. */
  private List<LogEvent> failedRun() {
    return cluster().log(pod, container, failedInThePreviousLog());
  }

  private boolean failedInThePreviousLog() {
    return !cluster().log(pod, container, true).isEmpty()
        && (presentLogIsOfALaterRun() || cluster().log(pod, container, false).isEmpty());
  }

  /** Quotes the whole last message of a container that has ended, and one line of any other. */
  private Text quoted(String lastWords) {
    if (container.end().isEmpty() || container.outOfMemory() || killedByProbe()) {
      return Phrases.quoted(lastWords);
    }
    List<LogEvent> lines =
        cluster().log(pod, container, failedInThePreviousLog(), LogEvent.Role.LAST_LINE);
    return Text.of("diagnosis.quoted", LastMessage.of(lines, lastWords));
  }

  private boolean presentLogIsOfALaterRun() {
    return (container.running() && container.end().isPresent())
        || cluster().restartedWhileRead(pod, container);
  }

  /** It was needed and could not be read, as when the runtime has dropped that container. */
  private boolean previousLogIsMissing() {
    String key = pod.log(container, true).key();
    return presentLogIsOfALaterRun()
        && cluster().snapshot().unread().stream().anyMatch(unread -> unread.what().equals(key));
  }

  /** Never says that there is no log if it could not be read. */
  public Text log() {
    Optional<Text> words = lastWords().map(this::quoted);
    if (words.isPresent()) {
      return lastError()
          .map(error -> Text.of("diagnosis.last-error", words.get(), Phrases.moment(error.at())))
          .orElse(Text.of("diagnosis.last-words", words.get()));
    }
    boolean read =
        cluster().snapshot().logs().containsKey(pod.log(container, false).key())
            && !previousLogIsMissing();
    return read ? Text.of("diagnosis.log-empty") : Text.of("diagnosis.log-unread");
  }

  /** What the kubelet says of its last end. */
  public String endMessage() {
    return container.endField("message");
  }

  public long exitCode() {
    return container.end().map(end -> end.path("exitCode").asLong()).orElse(0L);
  }

  /** A suspect that lies in the workload itself. */
  public Suspect suspect(CauseKind kind, Text summary) {
    return suspect(new Suspect(kind, workload.resource(), summary));
  }

  /** A suspect that lies in the node of the pod. */
  public Suspect suspectNode(CauseKind kind, Text summary) {
    return suspect(new Suspect(kind, "", "Node/" + pod.node(), summary));
  }

  /** Says where the suspect shows, and which of node, memory and probe it is not. */
  public Suspect suspect(Suspect suspect) {
    cluster()
        .node(pod)
        .flatMap(node -> node.condition("Ready", "True"))
        .map(ready -> situation.age(ApiFields.time(ready.path("lastTransitionTime"))))
        .ifPresent(age -> suspect.ruledOut(Text.of("diagnosis.not-node", pod.node(), age)));
    if (container.end().isPresent() && !container.outOfMemory()) {
      suspect.ruledOut(Text.of("diagnosis.not-memory", situation.age(container.ended())));
    }
    if (container.end().isPresent()
        && cluster().hasAll("Event", workload.namespace())
        && !killedByProbe()) {
      suspect.ruledOut(Text.of("diagnosis.not-probe"));
    }
    return suspect
        .in(workload)
        .restsOn(errors())
        .at(pod.name(), pod.node().isEmpty() ? "" : container.name());
  }

  /** A probe has killed the run that ended last. */
  public boolean killedByProbe() {
    Instant began =
        container.end().map(end -> ApiFields.time(end.path("startedAt"))).orElse(Instant.MAX);
    boolean signalled =
        container.end().isPresent() && Set.of(0L, 2L, 137L, 143L).contains(exitCode());
    // The kubelet stops reporting an event that it has sent too often.
    return cluster()
        .events(pod.resource())
        .filter(event -> event.is("Killing") && event.concerns(container))
        .filter(event -> event.message().contains(" probe"))
        .anyMatch(event -> signalled || !event.at().isBefore(began));
  }

  /** Blames the release if it is to blame, and otherwise says why it is not. */
  public Suspect orRelease(Suspect suspect, TemplateFields fields) {
    Optional<WorkloadRelease> blamed = release(fields);
    if (blamed.isPresent()) {
      return suspect.blame(situation, workload, blamed.get(), fields);
    }
    return releasesWereRead() ? suspect.ruledOut(whyNoRelease(fields)) : suspect;
  }

  private Text whyNoRelease(TemplateFields fields) {
    Optional<WorkloadRelease> latest = WorkloadRelease.of(cluster(), workload);
    if (latest.isEmpty()) {
      return Text.of("diagnosis.no-release");
    }
    WorkloadRelease release = latest.get();
    return objection(release, fields)
        .map(why -> Text.of("diagnosis.not-release-since", release.revision(), why))
        .orElse(Text.of("diagnosis.not-release", release.revision(), situation.age(release.at())));
  }

  /** What else changed beside a release whose container has ended by itself. */
  public Optional<RivalChanges> rivals() {
    return release(ANY)
        .filter(_ -> container.end().isPresent() && !killedByProbe())
        .map(release -> new RivalChanges(situation, workload, release, errors()));
  }

  /** There is no revision history for a Job, or for pods whose owner is of an unknown kind. */
  private boolean releasesWereRead() {
    ApiObject object = workload.resource();
    if (object.is("Deployment") || object.inferred()) {
      return cluster().hasAll("ReplicaSet", workload.namespace());
    }
    return (object.is("StatefulSet") || object.is("DaemonSet"))
        && cluster().hasAll("ControllerRevision", workload.namespace());
  }

  /** The last lines of the run that failed. */
  public Stream<String> lastLines() {
    return failedRun().reversed().stream().map(LogEvent::whole);
  }

  /** The release of its pod, if that changed one of these fields and fails no test. */
  public Optional<WorkloadRelease> release(TemplateFields fields) {
    return situation
        .recentRelease(workload, fields)
        .filter(release -> release.pods().contains(pod) && objection(release, fields).isEmpty());
  }

  private Optional<Text> objection(WorkloadRelease release, TemplateFields fields) {
    Suspect blamed =
        new RecentChange.Released(situation, workload, release, fields).suspect(Text.EMPTY);
    return new Verdict(situation, blamed.at(pod.name(), "").restsOn(errors()), false).objection();
  }
}

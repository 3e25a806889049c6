package dev.tasuki.diagnosis.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.TellingPart;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Sentences that many rules use. */
public final class Phrases {
  private static final int QUOTED = 240;

  /** So short a line says little without its context. */
  private static final int SHORT = 30;

  private Phrases() {}

  /**
   * What a program or Kubernetes wrote. Of a long text the middle is left out, since causes stand
   * last.
   */
  public static Text quoted(String text) {
    return Text.of("diagnosis.quoted", TellingPart.of(text.strip(), QUOTED));
  }

  /** The first three, and how many more there are. */
  public static Text some(Collection<?> all) {
    return Text.join(
        ", ", ShortList.ofTexts(all.stream().map(one -> Text.literal(one.toString())).toList(), 3));
  }

  public static Text changed(Situation situation, Change change) {
    String age = situation.age(change.at());
    if (change.isOfUnknownFields()) {
      return Text.of("diagnosis.wrote", change.by(), change.object(), age);
    }
    return change.field().isEmpty()
        ? Text.of("diagnosis.changed-unknown", change.object(), age)
        : Text.of("diagnosis.changed", change.by(), change.field(), change.object(), age);
  }

  /** The latest edit of this field; empty if there was none lately. */
  public static Text edited(Situation situation, ApiObject object, String field) {
    return ifRecent(situation, Writes.edit(object, field));
  }

  /** Who has lately reverted a change that Tasuki made to it. */
  public static Optional<Text> reverted(Situation situation, ApiObject object) {
    JsonNode revert = object.json().path(ApiObject.REVERTED);
    Instant at = ApiFields.time(revert.path(revert.has("at") ? "at" : "after"));
    if (!revert.isObject() || !situation.recent(at)) {
      return Optional.empty();
    }
    String by = revert.path("by").asText();
    if (by.isEmpty()) {
      return Optional.of(Text.of("diagnosis.zero-again", object.id(), situation.age(at)));
    }
    String field = revert.path("field").asText();
    return Optional.of(
        revert.has("at")
            ? Text.of("diagnosis.reverted", by, field, object.id(), situation.age(at))
            : Text.of("diagnosis.reverted-since", by, field, object.id(), situation.age(at)));
  }

  /** The latest change of its replica count; empty if there was none lately. */
  public static Text scaled(Situation situation, Workload workload) {
    return ifRecent(situation, Writes.scaling(situation.cluster(), workload.resource()));
  }

  private static Text ifRecent(Situation situation, Optional<Change> edit) {
    return edit.filter(one -> situation.recent(one.at()))
        .map(one -> changed(situation, one))
        .orElse(Text.EMPTY);
  }

  /** Its latest edit or its creation; empty if that was not lately. */
  public static Text written(Situation situation, ApiObject object) {
    Text edited = edited(situation, object, "");
    return edited.isEmpty() && situation.recent(object.created())
        ? Text.of("diagnosis.created", object, situation.age(object.created()))
        : edited;
  }

  public static Text logs(Workload workload, ErrorLine line) {
    LogEvent event = line.event();
    Text said = quoted(event.text().length() < SHORT ? event.whole() : event.text());
    return event.count() > 1
        ? Text.of("diagnosis.logs-often", workload, said, event.count(), moment(event.since()))
        : Text.of("diagnosis.logs-once", workload, said, moment(event.at()));
  }

  /** Also quotes a line that always comes with the error, since it often gives the reason. */
  public static Text logsWithReason(Situation situation, Workload workload, ErrorLine error) {
    LogEvent event = error.event();
    return error
        .remarksBeside(situation.cluster())
        .filter(line -> line.level() != LogLevel.INFO && line.count() >= ErrorLine.TELLING)
        .filter(line -> line.count() == event.count() && areTogether(line.since(), event.since()))
        .filter(line -> areTogether(line.at(), event.at()))
        .filter(line -> line.text().codePoints().anyMatch(Character::isLetter))
        .findFirst()
        .map(line -> Text.of("diagnosis.logs-with", quoted(line.text())))
        .map(reason -> sentences(logs(workload, error), reason))
        .orElseGet(() -> logs(workload, error));
  }

  private static boolean areTogether(Instant one, Instant other) {
    return Duration.between(one, other).abs().toSeconds() < 1;
  }

  public static Instant moment(Instant at) {
    return at.truncatedTo(ChronoUnit.SECONDS);
  }

  public static Text fails(Situation situation, FailingRequests ofOnePod) {
    FailingRequests requests = situation.traffic().ofAllReplicas(ofOnePod);
    return Text.of(
        "diagnosis.requests-fail",
        requests.answers().route(),
        requests.workload(),
        requests.answers().status(),
        moment(requests.since()),
        situation.age(requests.since()),
        requests.event().count(),
        requests.outOf());
  }

  /** What a row says to run, for a pod; empty if it has no command. */
  public static Text next(KnownError row, Optional<Pod> pod, Optional<Address> server) {
    String command = row.next();
    if (pod.isPresent()) {
      String kubectl = "kubectl --namespace=" + pod.get().resource().namespace() + " ";
      command =
          fillIn(command, "POD", pod.get().name())
              .replaceFirst("^kubectl ", Matcher.quoteReplacement(kubectl));
    }
    if (server.isPresent()) {
      int port = server.get().port();
      command = fillIn(command, "HOST", server.get().host());
      command = port == 0 ? command : fillIn(command, "PORT", String.valueOf(port));
    }
    return command.isEmpty() ? Text.EMPTY : Text.of("diagnosis.next", command);
  }

  private static String fillIn(String command, String placeholder, String value) {
    return command.replaceAll("\\b" + placeholder + "\\b", Matcher.quoteReplacement(value));
  }

  /** What the row of an error says to run for a pod, or else how to read the log that has it. */
  public static Text next(ErrorLine error, Optional<Pod> pod, Optional<Address> server) {
    Text ofRow = error.known().map(row -> next(row, pod, server)).orElse(Text.EMPTY);
    return ofRow.isEmpty() ? readLog(error) : ofRow;
  }

  public static Text readLog(ErrorLine error) {
    String namespace = error.pod().resource().namespace();
    return Text.of("diagnosis.read-log", error.pod(), error.container(), namespace);
  }

  /** Those that say something, one after the other. */
  public static Text sentences(Text... parts) {
    return Text.join(" ", Stream.of(parts).filter(part -> !part.isEmpty()).toList());
  }

  /** Of the server errors of one workload, which have stopped. */
  public static Text failed(List<FailingRequests> ended) {
    return Text.of(
        "diagnosis.harm-ended",
        ended.getFirst().workload(),
        FailingRequests.count(ended),
        moment(Collections.min(ended.stream().map(FailingRequests::since).toList())),
        moment(ApiFields.latest(ended.stream().map(one -> one.event().at()))));
  }

  /** The most telling error of a call; empty if it has none. */
  public static Text logs(Call call) {
    return call.caller()
        .flatMap(caller -> ErrorLine.mostTelling(call.errors()).map(error -> logs(caller, error)))
        .orElse(Text.EMPTY);
  }

  public static Text available(Workload workload) {
    return workload.isJob()
        ? Text.EMPTY
        : Text.of("diagnosis.available", workload, workload.available(), workload.desired());
  }

  public static Text released(
      Situation situation, Workload workload, WorkloadRelease release, TemplateFields fields) {
    List<Text> differences =
        ShortList.ofTexts(release.touching(fields).stream().map(Difference::text).toList(), 4);
    return Text.of(
        "diagnosis.release-changed",
        release.revision(),
        workload,
        situation.age(release.at()),
        Text.join("; ", differences));
  }
}

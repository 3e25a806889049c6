package dev.tasuki.protocol.journal;

import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Entries for what a starter signs in a person's name. */
public final class SignedEntries {
  /**
   * The entry kind of a request sent to a run. The run writes another entry if it accepts the
   * request.
   */
  static final String REQUEST = "request";

  private static final String COMMAND = "command";
  private static final List<Class<? extends Record>> TYPES =
      List.of(
          StartRecord.class,
          DecisionRecord.class,
          CommandRecord.class,
          AnswerRecord.class,
          ReviewRecord.class,
          TakeRecord.class,
          SwitchRecord.class,
          FreezeRecord.class,
          ShiftRecord.class,
          BreakerRecord.class,
          StandingRecord.class,
          GrantRecord.class,
          IncidentOrigin.class,
          IncidentRecord.class);

  private SignedEntries() {}

  /** The entry of an order that is about to be sent; empty for a record that is none. */
  public static Optional<JournalEntry> sent(Signed<?> signed, Verifier keys) {
    Map<String, Object> details = details(signed, keys);
    if (signed.body() instanceof GrantRecord decision) {
      return Optional.of(StandingEntries.decision(decision, details));
    }
    return Optional.ofNullable(
            switch (signed.body()) {
              case DecisionRecord it ->
                  entry(
                          REQUEST,
                          it.at(),
                          it.person(),
                          it.verdict().name().toLowerCase(Locale.ROOT),
                          it.reason(),
                          details)
                      .about(it.workflowId(), it.gate());
              case CommandRecord it ->
                  entry(
                          REQUEST,
                          it.at(),
                          it.person(),
                          it.wayOn().word() + (it.undo() ? " --undo" : ""),
                          it.reason(),
                          details)
                      .about(it.workflowId(), it.step());
              case AnswerRecord it ->
                  entry(REQUEST, it.at(), it.person(), "answer", Json.write(it.fields()), details)
                      .about(it.workflowId(), it.step());
              case TakeRecord it ->
                  entry(
                          REQUEST,
                          it.at(),
                          it.person(),
                          "locks take " + it.key(),
                          it.reason(),
                          details)
                      .about(it.workflowId(), "");
              case ReviewRecord it ->
                  entry("review", it.at(), it.person(), "review", it.note(), details)
                      .about(it.workflowId(), "");
              case SwitchRecord it -> switched(it, details);
              case FreezeRecord it ->
                  entry(
                      COMMAND,
                      it.at(),
                      it.person(),
                      (it.declared() ? "freezes declare " : "freezes lift ") + it.name(),
                      it.reason(),
                      details);
              case ShiftRecord it ->
                  entry(
                      COMMAND,
                      it.at(),
                      it.person(),
                      it.taken()
                          ? "on-call take %s from %s until %s"
                              .formatted(it.schedule(), it.from(), it.until())
                          : "on-call give-back %s of %s"
                              .formatted(it.schedule(), String.join(", ", it.holders())),
                      it.reason(),
                      details);
              case BreakerRecord it ->
                  entry(COMMAND, it.at(), it.person(), "breakers close", it.reason(), details)
                      .about("", it.runbook(), it.target(), "");
              case StandingRecord it -> StandingEntries.request(it, details);
              default -> null;
            })
        .map(entry -> entry.once(signed.signature().orElse("")));
  }

  private static JournalEntry switched(SwitchRecord order, Map<String, Object> details) {
    JournalEntry entry =
        entry(
            COMMAND,
            order.at(),
            order.person(),
            (order.paused() ? "pause " : "resume ") + order.scope().word(),
            order.reason(),
            details);
    return switch (order.scope()) {
      case RUN -> entry.about(order.name(), "");
      case TARGET -> entry.about("", "", order.name(), "");
      case EVERYTHING -> entry;
    };
  }

  private static JournalEntry entry(
      String kind,
      Instant at,
      Person person,
      String verb,
      String reason,
      Map<String, Object> details) {
    return JournalEntry.of(kind, at, person.name(), withReason(verb, reason), details);
  }

  /**
   * Records that a worker rejected something as untrusted. The entry names no user, and duplicates
   * are stored once a minute.
   */
  public static void refused(Journal journal, String run, RunbookException why) {
    Instant now = Instant.now();
    String text = why.error().id() + ": " + why.getMessage();
    var _ =
        journal.report(
            JournalEntry.of("refusal", now, "", text, Map.of("code", why.error().id()))
                .about(run, "")
                .once(text + now.truncatedTo(ChronoUnit.MINUTES)));
  }

  static String withReason(String text, String reason) {
    return reason.isEmpty() ? text : text + " (" + reason + ")";
  }

  /** All that is needed to check the signature elsewhere. */
  static Map<String, Object> details(Signed<?> signed, Verifier keys) {
    Map<String, Object> details = new TreeMap<>();
    details.put("type", Signed.nameOf(signed.body().getClass()));
    details.put("signed", signed);
    signed.keyId().flatMap(keys::publicText).ifPresent(key -> details.put("starterKey", key));
    return details;
  }

  /**
   * The starter's key whose signature stands in an entry that was read; empty if none does.
   *
   * @throws RunbookException if the signature does not fit
   * @throws IllegalArgumentException if the record cannot be read
   */
  public static Optional<String> verifiedKey(JournalEntry entry) {
    Map<String, Object> details = entry.details();
    if (!(details.get("starterKey") instanceof String key
        && details.get("signed") instanceof Map<?, ?> signed)) {
      return Optional.empty();
    }
    Class<? extends Record> type =
        TYPES.stream()
            .filter(one -> Signed.nameOf(one).equals(details.get("type")))
            .findFirst()
            .orElseThrow(IllegalArgumentException::new);
    Record body =
        Json.convert(
            Optional.ofNullable(signed.get("body")).orElseThrow(IllegalArgumentException::new),
            type);
    Verifier.of(new TreeMap<>(Map.of("starter", key)))
        .verify(
            new Signed<>(
                body,
                Optional.of("starter"),
                Optional.of(String.valueOf(signed.get("signature")))));
    return Optional.of(key);
  }
}

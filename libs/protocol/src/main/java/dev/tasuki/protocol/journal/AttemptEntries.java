package dev.tasuki.protocol.journal;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The entries that a worker makes of one call of a handler.
 *
 * @param implementation the jar or declaration of a team's action, with its digest
 */
public record AttemptEntries(String action, ActionCall call, Optional<String> implementation) {
  public AttemptEntries(String action, ActionCall call) {
    this(action, call, Optional.empty());
  }

  /** Before a change, with the users whose signatures the worker verified. */
  public JournalEntry intent(String requester, List<String> approvers) {
    Map<String, Object> details =
        new TreeMap<>(
            Map.of(
                "input",
                call.input(),
                "place",
                call.target(),
                "requester",
                requester,
                "approvers",
                approvers));
    call.approval().ifPresent(proof -> details.put("question", proof.question().digest()));
    return entry(
        intentId(),
        "intent",
        SignedEntries.withReason(action, String.join(", ", approvers)),
        details);
  }

  public JournalEntry outcome(ActionAnswer answer) {
    Map<String, Object> details = new TreeMap<>(Map.of("answer", Json.digest(answer.output())));
    answer.evidence().ifPresent(digest -> details.put(RunEntries.SEALED, digest));
    return outcome(answer.changed() ? "changed" : "unchanged", "", answer.auditIds(), details);
  }

  public JournalEntry outcome(FailureDetails failure) {
    boolean definite =
        RunbookError.byId(failure.code()).filter(error -> error.category().definite()).isPresent();
    String result = definite ? "failed" : "unknown";
    return outcome(
        failure.untouched() ? "not-done" : result,
        failure.code() + " " + failure.messageText().english(),
        failure.auditIds(),
        new TreeMap<>());
  }

  /** The outcome of a change that went on without its attempt; empty while it is running. */
  public Optional<JournalEntry> outcome(ExecutionReport report) {
    return switch (report) {
      case ExecutionReport.Running _ -> Optional.empty();
      case ExecutionReport.Succeeded it -> Optional.of(outcome(it.answer()));
      case ExecutionReport.Failed it -> Optional.of(outcome("failed", it.why()));
      case ExecutionReport.Stopped it -> Optional.of(outcome("failed", it.why()));
      case ExecutionReport.NeverBegan _ -> Optional.of(notDone(Text.EMPTY));
      case ExecutionReport.Lost it -> Optional.of(outcome("unknown", it.why()));
    };
  }

  public JournalEntry notDone(Text why) {
    return outcome("not-done", why);
  }

  private JournalEntry outcome(String result, Text why) {
    return outcome(result, why.english(), List.of(), new TreeMap<>());
  }

  private JournalEntry outcome(
      String result, String why, List<String> auditIds, Map<String, Object> details) {
    details.putAll(Map.of("intent", intentId(), "result", result, "auditIds", auditIds));
    return entry(
        IntentId.of(call)
            .filter(_ -> result.equals("not-done"))
            .map(IntentId::notDone)
            .orElseGet(() -> UUID.randomUUID().toString()),
        "outcome",
        SignedEntries.withReason(action + ": " + result, why),
        details);
  }

  /** What was found out about a lost attempt. */
  public JournalEntry probe(ProbeAnswer answer) {
    String found =
        switch (answer) {
          case ProbeAnswer.Happened _ -> "happened";
          case ProbeAnswer.DidNotHappen no ->
              SignedEntries.withReason("did-not-happen", no.becauseText().english());
          case ProbeAnswer.CannotTell unsure ->
              SignedEntries.withReason("cannot-tell", unsure.becauseText().english());
        };
    return entry(
        JournalEntry.shortDigest(intentId() + found), "probe", action + ": " + found, Map.of());
  }

  /**
   * Derived from the call alone, so it is the same after Temporal is reset or restored, and for a
   * copied call.
   */
  private String intentId() {
    return IntentId.of(call).map(IntentId::text).orElseGet(this::intentIdOfEarlierRelease);
  }

  /** The id that releases up to 0.5.0 gave the intent of this call. */
  public String intentIdOfEarlierRelease() {
    return JournalEntry.shortDigest(
        Json.write(
            List.of(
                call.run(),
                call.step(),
                call.group(),
                call.attempt(),
                call.turnedAway().orElse(0),
                call.cleared())));
  }

  private JournalEntry entry(String id, String kind, String text, Map<String, Object> own) {
    SortedMap<String, Object> details = new TreeMap<>(own);
    details.putAll(Map.of("action", action, "token", call.token(), "attempt", call.attempt()));
    implementation.ifPresent(name -> details.put("implementation", name));
    return new JournalEntry(
        id,
        kind,
        Instant.now(),
        "",
        call.run().workflowId(),
        call.run().runbook(),
        call.target().name(),
        call.step(),
        text,
        details);
  }
}

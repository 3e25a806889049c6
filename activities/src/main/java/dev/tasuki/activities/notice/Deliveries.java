package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.FailureMapper;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tracks the deliveries of one notice within an attempt. A failed delivery does not block the
 * others. Thread-safe.
 *
 * <p>Mails and phone calls cannot be looked up afterwards, so each is recorded in Temporal before
 * it is sent, and a retry skips those recorded.
 */
final class Deliveries {
  private static final FailureMapper FAILURES = new FailureMapper(List.of(SystemFailure.READER));
  private static final String END = "end";
  private static final String SENT = "sent";

  private final Attempt attempt;
  private final int mostAttempts;
  private final SortedMap<String, Object> notes;
  private final SortedSet<String> reached = new TreeSet<>();
  private final SortedSet<Text> missed = new TreeSet<>(Comparator.comparing(Text::english));
  private final SortedSet<Text> postponed = new TreeSet<>(missed.comparator());
  private Optional<String> acknowledgedBy = Optional.empty();
  private Optional<RuntimeException> passing = Optional.empty();

  /** After so many attempts a failure that may pass is a miss like any other. */
  Deliveries(Attempt attempt, int mostAttempts) {
    this.attempt = attempt;
    this.mostAttempts = mostAttempts;
    this.notes = new TreeMap<>(attempt.lastProgress());
  }

  /**
   * Sends what may be sent twice.
   *
   * @param sending says whether anything was sent
   */
  void repeatable(String whom, BooleanSupplier sending) {
    try {
      if (sending.getAsBoolean()) {
        reach(whom);
      }
    } catch (RuntimeException e) {
      failed(whom, e, false);
    }
  }

  /** Has a handler act for one part. */
  <I extends Record, O> O act(String part, ActionHandler<I, O> handler, I input) {
    return handler.act(input, new Part(part, Json.tree(input))).output();
  }

  /**
   * Sends a delivery at most once.
   *
   * @param word maps the output to an outcome, which is saved for later attempts
   * @return the outcome; empty if sending failed or the outcome is unknown
   */
  <I extends Record, O> Optional<String> once(
      String name,
      List<String> whom,
      ActionHandler<I, O> handler,
      I input,
      Function<O, String> word) {
    Part part = new Part(name, Json.tree(input));
    if (part.lastProgress().get(END) instanceof String known) {
      return Optional.of(known);
    }
    String people = String.join(", ", whom);
    // With more than this note a handler can follow what it has sent.
    if (part.lastProgress().keySet().equals(Set.of(SENT))) {
      miss(Text.of("notice.unknown", people));
      return Optional.empty();
    }
    String end;
    try {
      end = word.apply(handler.act(input, part).output());
    } catch (RuntimeException e) {
      boolean sent = !part.lastProgress().isEmpty();
      if (failed(people, e, sent) && part.lastProgress().size() <= 1) {
        note(name, Map.of());
      }
      return Optional.empty();
    }
    note(name, Map.of(END, end));
    // At once: the other parts may take minutes.
    attempt.fence();
    return Optional.of(end);
  }

  /** Records the failure, and returns whether it is certain that nothing was sent. */
  private synchronized boolean failed(String whom, RuntimeException e, boolean sent) {
    ApplicationFailure failure =
        FAILURES.map(e, new FailureMapper.Progress(ActivityNames.INCIDENT_NOTICE, false, sent));
    ErrorCategory category = RunbookError.byId(failure.getType()).orElseThrow().category();
    Text why = failure.getDetails().get(0, FailureDetails.class).messageText();
    if (category.passing() && attempt.call().attempt() < mostAttempts) {
      passing = Optional.of(e);
      // A page whose answer was lost may have arrived.
      postponed.add(Text.of("notice.unconfirmed", whom, why));
    } else if (category.definite()) {
      miss(Text.of("notice.failed", whom, why));
    } else {
      miss(Text.of("notice.unknown", whom));
    }
    return category.definite();
  }

  synchronized void reach(String whom) {
    reached.add(whom);
  }

  synchronized void miss(Text why) {
    missed.add(why);
  }

  /** The first one counts. */
  synchronized void acknowledge(String person) {
    acknowledgedBy = acknowledgedBy.or(() -> Optional.of(person));
  }

  /** Throws if another attempt may reach more responders, unless somebody has answered already. */
  synchronized IncidentTold told() {
    if (passing.isPresent() && acknowledgedBy.isEmpty()) {
      // The next attempt has to know what was sent, and what was not.
      attempt.fence();
      throw passing.get();
    }
    return new IncidentTold(List.copyOf(reached), unreached(), acknowledgedBy);
  }

  /** For parts that may be sent twice: the incident logs this, and sends again if that may help. */
  synchronized IncidentTold soFar() {
    return new IncidentTold(List.copyOf(reached), unreached(), acknowledgedBy, passing.isPresent());
  }

  private List<Text> unreached() {
    return Stream.concat(missed.stream(), postponed.stream()).toList();
  }

  private synchronized void note(String part, Map<String, Object> note) {
    notes.put(part, new TreeMap<>(note));
    attempt.progress(notes);
  }

  private synchronized Map<String, Object> noted(String part) {
    return Json.tree(notes.getOrDefault(part, Map.of()));
  }

  /** The attempt as the handler of one part sees it. */
  private final class Part implements Attempt {
    private final String name;
    private final SortedMap<String, Object> input;

    Part(String name, SortedMap<String, Object> input) {
      this.name = name;
      this.input = input;
    }

    @Override
    public ActionCall call() {
      ActionCall whole = attempt.call();
      return new ActionCall(
          input,
          whole.target(),
          whole.run(),
          whole.mode(),
          whole.step() + "/" + name,
          1,
          whole.attempt(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          whole.lineage(),
          List.of());
    }

    @Override
    public void fence() {
      if (lastProgress().isEmpty()) {
        note(name, Map.of(SENT, true));
      }
      attempt.fence();
    }

    @Override
    public void progress(Map<String, Object> progress) {
      note(name, progress);
    }

    @Override
    public Map<String, Object> lastProgress() {
      return noted(name);
    }

    @Override
    public void pause(Duration duration) {
      attempt.pause(duration);
    }
  }
}

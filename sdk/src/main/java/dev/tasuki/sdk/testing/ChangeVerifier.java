package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.testing.Interruption.Kind;
import dev.tasuki.sdk.testing.ObservedTarget.Reading;
import dev.tasuki.sdk.testing.TestedChange.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs a change undisturbed, and then once for each interruption. It recovers as the engine does,
 * and compares the result with the undisturbed one.
 */
final class ChangeVerifier<I extends Record, O extends Record> {
  private static final Optional<Interruption> NONE = Optional.empty();
  private static final String UNDISTURBED = "nothing is interrupted";

  /** One attempt on a fresh target. {@code end} counts the changes since {@code start}. */
  record Trial(Reading start, Json facts, Ending<Json> ending, Reading end) {
    Json output() {
      return ending.orFail("apply");
    }

    boolean changed() {
      return !end.equals(start.since(start));
    }
  }

  private final TestedChange<I, O> change;
  private final Runnable arrange;
  private final Set<String> ignored;

  /** The output's fields that differ between two undisturbed runs, such as a generated ID. */
  private final Set<String> generated = new TreeSet<>();

  ChangeVerifier(TestedChange<I, O> change, Runnable arrange, Set<String> ignored) {
    this.change = change;
    this.arrange = arrange;
    this.ignored = ignored;
  }

  Trial undisturbed() {
    return inCase(
        UNDISTURBED,
        () -> {
          Trial trial = attempt(NONE);
          trial.ending().orFail("apply");
          return trial;
        });
  }

  /** Returns a line for each case. */
  List<String> verify(Trial expected) {
    List<String> lines = new ArrayList<>();
    lines.add(line(UNDISTURBED, () -> requireRepeatable(expected)));
    for (Interruption planned : expected.ending().interrupter().possible()) {
      lines.add(line(planned.toString(), () -> recover(expected, planned)));
    }
    return lines;
  }

  private String requireRepeatable(Trial first) {
    require(
        first.changed(),
        first,
        first.end(),
        "The test sees no change, so it would prove nothing. Let reset(...) leave something to do, and let state(...) return what the action changes.");
    Trial second = attempt(NONE);
    require(
        second.start().state().equals(first.start().state()) && second.end().equals(first.end()),
        first,
        second.end(),
        "Two undisturbed runs differ. Let reset(...) restore everything, including remembered tokens, and keep times and generated IDs out of state(...).");
    generated.addAll(differences(first.output(), second.output()));
    return "done";
  }

  private Trial attempt(Optional<Interruption> planned) {
    arrange.run();
    Reading start = change.target().read();
    Json approved = facts("preview");
    Json facts = facts("preview");
    Set<String> unstable = approvalDifferences(approved, facts);
    List<String> binding = List.of(change.declared().facts());
    if (!facts.asMap().keySet().containsAll(binding)) {
      throw new AssertionError(
          "@Action names the facts " + binding + ", but the preview gives " + facts + ".");
    }

    if (!unstable.isEmpty()) {
      throw new AssertionError(
          "The facts "
              + unstable
              + " differ between two previews of the same target, so no approval would hold."
              + " Leave out what changes by itself.\n  first:  "
              + approved
              + "\n  second: "
              + facts);
    }
    Ending<Json> ending = change.apply(facts, planned);
    return new Trial(start, facts, ending, change.target().read().since(start));
  }

  private Json facts(String what) {
    return Json.of(change.preview().orFail(what).facts());
  }

  private String recover(Trial expected, Interruption planned) {
    Trial trial = attempt(Optional.of(planned));
    Ending<Json> ending = trial.ending();
    if (ending.thrown().isEmpty()) {
      require(
          trial.end().equals(expected.end()),
          expected,
          trial.end(),
          trial.changed()
              ? "apply reported success, but the change happened twice or only in part. Do not retry or ignore a failed request; throw an exception."
              : "apply reported success, but nothing happened. Check each response's status, and let exceptions pass.");
      requireOutput("apply", trial.output(), expected, Optional.empty());
      return ending.interrupter().fired() ? "done" : "not tested, because apply took another path";
    }
    if (ending.thrown().get() instanceof Refusal) {
      return "refused, and nothing changed";
    }
    // Only at the last point is it known what the lost attempt would have reported.
    List<Interruption> passed = ending.interrupter().possible();
    Optional<Json> lost =
        ending
            .returned()
            .filter(output -> passed.get(passed.size() - 1).point().equals("apply returns"));
    // The engine also probes a repeatable change: after a reset, or once its token has expired.
    Probe<O> found = probe(trial, expected, lost);
    if (change.declared().idempotent()) {
      return repeat(trial, expected, lost, found, "@Action says that it is idempotent");
    }
    if (!change.declared().tokenLifetime().isEmpty()) {
      return repeat(
          trial, expected, lost, found, "@Action says that the target recognises context.token()");
    }
    if (found.doubt().isPresent()) {
      return "a responder is asked: " + found.doubt().get();
    }
    return found.output().isPresent()
        ? "the probe found the change"
        : repeat(trial, expected, lost, found, "the probe did not find it");
  }

  private Probe<O> probe(Trial trial, Trial expected, Optional<Json> lost) {
    Ending<Probe<O>> healthy = change.probe(trial.facts(), NONE);
    Probe<O> found = healthy.orFail("The target was reachable, but the probe");
    requireTrue("The probe", found, trial, expected, lost);
    for (Interruption planned : healthy.interrupter().possible()) {
      if (planned.kind() == Kind.REQUEST_LOST || planned.kind() == Kind.ERROR_BEFORE) {
        change
            .probe(trial.facts(), Optional.of(planned))
            .returned()
            .ifPresent(guess ->
                requireTrue(
                    "If its request "
                        + planned.point()
                        + " fails, the probe must throw or answer cannotTell. It",
                    guess,
                    trial,
                    expected,
                    lost));
      }
    }
    return found;
  }

  private void requireTrue(
      String subject, Probe<O> found, Trial trial, Trial expected, Optional<Json> lost) {
    if (found.output().isPresent()) {
      require(
          trial.end().equals(expected.end()),
          expected,
          trial.end(),
          subject
              + " says that the change happened, but it "
              + (trial.changed() ? "happened only in part, or twice." : "did not.")
              + " The run would go on as if all were well.");
      requireOutput("The probe", TestedChange.stored(found.output().get()), expected, lost);
    } else if (found.doubt().isEmpty()) {
      require(
          !trial.changed(),
          expected,
          trial.end(),
          subject
              + " says that the change did not happen, but the target has changed. Tasuki would apply it twice, or not undo it. For a partial change, answer cannotTell.");
    }
  }

  /** Repeats even where a probe would spare the engine that, because a probe can fail to tell. */
  private String repeat(
      Trial trial, Trial expected, Optional<Json> lost, Probe<O> found, String because) {
    String repeated = "The change was repeated because " + because + ", but ";
    Json facts = facts(repeated + "the preview before the repeat");
    Json output = change.apply(trial.facts(), NONE).orFail(repeated + "the repeat");
    Reading now = change.target().read().since(trial.start());
    require(
        now.equals(expected.end()),
        expected,
        now,
        repeated + "then it had happened twice, or was still incomplete.");
    requireOutput("The repeat", output, expected, lost);
    if (!facts.equals(trial.facts()) && found.output().isPresent()) {
      return "the probe found the change";
    }
    Set<String> voided = approvalDifferences(trial.facts(), facts);
    return voided.isEmpty()
        ? "repeated, with one effect"
        : "approvers are asked again, because the facts " + voided + " have changed";
  }

  private Set<String> approvalDifferences(Json approved, Json facts) {
    Set<String> names = differences(approved, facts);
    if (change.declared().facts().length > 0) {
      names.retainAll(List.of(change.declared().facts()));
    }
    return names;
  }

  private void requireOutput(String subject, Json output, Trial expected, Optional<Json> lost) {
    Json right = lost.orElseGet(expected::output);
    Set<String> wrong = differences(right, output);
    wrong.removeIf(name -> ignored.contains(name) || (lost.isEmpty() && generated.contains(name)));
    if (!wrong.isEmpty()) {
      throw new AssertionError(
          subject
              + " gave a wrong output for "
              + wrong
              + ", which later steps and the undo would use."
              + " Take old values from context.before(), and look up a generated ID at the target."
              + " Use ignoreOutput(...) only for a field that nothing relies on."
              + "\n  expected: "
              + right
              + "\n  actual:   "
              + output);
    }
  }

  private static Set<String> differences(Json one, Json other) {
    Set<String> names = new TreeSet<>(one.asMap().keySet());
    names.addAll(other.asMap().keySet());
    names.removeIf(name -> one.get(name).equals(other.get(name)));
    return names;
  }

  private static void require(boolean condition, Trial expected, Reading now, String message) {
    if (!condition) {
      throw new AssertionError(
          message
              + "\n  target before:    "
              + expected.start().state()
              + "\n  after one change: "
              + expected.end()
              + "\n  target now:       "
              + now);
    }
  }

  private String line(String when, Supplier<String> test) {
    return title(when) + " " + inCase(when, test);
  }

  private <T> T inCase(String when, Supplier<T> test) {
    try {
      return test.get();
    } catch (AssertionError e) {
      throw new AssertionError(
          title(when) + "\n" + e.getMessage(), Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private String title(String when) {
    return change.declared().name() + ", when " + when + ":";
  }
}

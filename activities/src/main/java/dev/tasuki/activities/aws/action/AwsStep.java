package dev.tasuki.activities.aws.action;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One attempt's requests, waits and notes. The fence of a change takes the notes to Temporal before
 * the request leaves, so the next attempt has them.
 */
public final class AwsStep {
  private static final String SENT = "sent";
  private static final int MOST_ITEMS = 10_000;
  private static final int MOST_IDS = 200;
  private static final long LONGEST_PAUSE_SECONDS = 15;
  private static final Duration TO_CONFIRM = Duration.ofMinutes(1);

  private final AwsCalls aws;
  private final Attempt attempt;
  private final InstantSource clock;
  private final Instant began;
  private final List<BooleanSupplier> planned = new ArrayList<>();
  private final List<String> readIds = new ArrayList<>();

  AwsStep(AwsCalls aws, Attempt attempt, InstantSource clock) {
    this.aws = aws;
    this.attempt = attempt;
    this.clock = clock;
    this.began = clock.instant();
  }

  public ActionCall call() {
    return attempt.call();
  }

  /** What the tokens of all attempt groups of this step begin with. */
  public String mark() {
    String token = call().token();
    return token.substring(0, token.lastIndexOf('-') + 1);
  }

  public Instant now() {
    return clock.instant();
  }

  public AwsAnswer read(AwsCall call) {
    AwsAnswer answer = aws.read(attempt, call);
    if (!answer.requestId().isEmpty() && readIds.size() < MOST_IDS) {
      readIds.add(answer.requestId());
    }
    return answer;
  }

  /** AWS's ids of the first 200 requests that {@link #read} has sent. */
  public List<String> readIds() {
    return List.copyOf(readIds);
  }

  /** Empty where AWS answers with one of these codes. */
  public Optional<AwsAnswer> find(AwsCall call, String... absent) {
    return unless(() -> read(call), absent);
  }

  /** All pages. Nothing may be concluded from a part of a list, so one that is too long fails. */
  public AwsAnswer readAll(AwsCall call) {
    AwsAnswer all = aws.readAll(attempt, call, MOST_ITEMS);
    if (all.bool("truncated")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("aws.too-many", call, MOST_ITEMS));
    }
    return all;
  }

  /** Names a change that is going to be sent, and returns it. */
  public AwsCall plan(AwsCall change) {
    planned.add(() -> aws.rehearse(attempt, change));
    return change;
  }

  /** The same for a change without a dry run, which IAM's simulator is asked about for this ARN. */
  public AwsCall plan(AwsCall change, Supplier<String> resource) {
    planned.add(() ->
        aws.rehearse(attempt, change)
            || aws.changeRole(attempt)
                .filter(role -> simulate(role, change, resource.get()))
                .isPresent());
    return change;
  }

  private boolean simulate(String role, AwsCall change, String resource) {
    String action = change.service() + ":" + change.operation();
    Optional<AwsAnswer> answer =
        find(
            AwsCall.of(
                "iam",
                "SimulatePrincipalPolicy",
                Map.of(
                    "policySourceArn",
                    role,
                    "actionNames",
                    List.of(action),
                    "resourceArns",
                    List.of(resource))),
            "AccessDenied");
    for (AwsAnswer result : answer.map(one -> one.items("evaluationResults")).orElse(List.of())) {
      if (result.text("evalDecision").equals("allowed")) {
        return true;
      }
      // Conditions that the simulator has no values for make it deny what AWS allows.
      boolean unsure =
          result.find("missingContextValues").isPresent()
              || result.find("resourceSpecificResults.missingContextValues").isPresent()
              || result.text("organizationsDecisionDetail.allowedByOrganizations").equals("false");
      if (!unsure && call().mode() != Mode.DIAGNOSE) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED, Text.of("role.lacks", role, action, resource));
      }
    }
    return false;
  }

  /** Checks the limits of all that is planned, and says whether AWS was asked about each. */
  public boolean rehearse() {
    boolean asked = !planned.isEmpty();
    for (BooleanSupplier rehearsal : planned) {
      asked &= rehearsal.getAsBoolean();
    }
    return asked;
  }

  public AwsAnswer change(AwsCall call) {
    boolean before = sent();
    note(SENT, true);
    try {
      return aws.change(attempt, call);
    } catch (AwsError e) {
      note(SENT, before || !refused(e));
      throw e;
    }
  }

  /** Empty where AWS refuses it with one of these codes. */
  public Optional<AwsAnswer> tryChange(AwsCall call, String... expected) {
    return unless(() -> change(call), expected);
  }

  private static Optional<AwsAnswer> unless(Supplier<AwsAnswer> request, String... codes) {
    try {
      return Optional.of(request.get());
    } catch (AwsError e) {
      if (e.is(codes)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Stops an operation that the step started. It skips the fence, which would reject a cancelled
   * step.
   *
   * @param overAlready the codes with which AWS says that there is nothing to stop
   */
  public void stop(AwsCall call, String... overAlready) {
    var _ = unless(() -> aws.stop(attempt, call), overAlready);
  }

  /** Notes what has to be cleaned up if the attempt ends before {@link #closed}. */
  public void opening(LeftOpen.Kind kind, String id, Text warning) {
    attempt.progress(new LeftOpen(kind, id, warning).addTo(attempt.lastProgress()));
  }

  /** The id that was given to {@link #opening}. */
  public Optional<String> leftOpen() {
    return LeftOpen.in(attempt.lastProgress()).map(LeftOpen::id);
  }

  public void closed(String id) {
    if (leftOpen().equals(Optional.of(id))) {
      attempt.progress(LeftOpen.removeFrom(attempt.lastProgress()));
    }
  }

  /** Whether this attempt or an earlier one may have changed something. */
  public boolean sent() {
    return notes().bool(SENT);
  }

  /** Counts as a change, and so is undone, also where it was a lost attempt that made it. */
  public <O> Outcome<O> outcome(O output) {
    return new Outcome<>(output, sent());
  }

  public void note(String key, Object value) {
    Map<String, Object> noted = new TreeMap<>(attempt.lastProgress());
    noted.put(key, value);
    attempt.progress(noted);
  }

  public AwsAnswer notes() {
    return new AwsAnswer(new TreeMap<>(attempt.lastProgress()), "");
  }

  /**
   * A value from before the change.
   *
   * @param made whether the change shows already; only then is an earlier attempt's note believed
   */
  public String before(String key, String present, boolean made) {
    String value = made && sent() ? notes().find(key).orElse(present).toString() : present;
    note(key, value);
    return value;
  }

  /** Shows users how far it is. */
  public void say(Text line) {
    attempt.progress(attempt.lastProgress(), line);
  }

  public void pause(Duration duration) {
    attempt.pause(duration);
  }

  /** Looks, less and less often, until something is found or the attempt is {@code within} old. */
  public <T> Optional<T> poll(Duration within, Supplier<Optional<T>> look) {
    for (long seconds = 1; ; seconds = Math.min(2 * seconds, LONGEST_PAUSE_SECONDS)) {
      Optional<T> found = look.get();
      if (found.isPresent() || !now().isBefore(began.plus(within))) {
        return found;
      }
      pause(Duration.ofSeconds(seconds));
    }
  }

  /**
   * Waits until AWS shows the effect of a cleanup, which can be repeated if that takes too long.
   */
  public void confirm(String what, BooleanSupplier shown) {
    if (poll(TO_CONFIRM, () -> Optional.of(what).filter(_ -> shown.getAsBoolean())).isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT,
          Text.of("aws.unfinished", what, DurationText.write(TO_CONFIRM)));
    }
  }

  /**
   * Like {@link #poll}, but throws {@code STEP_LATE} on timeout.
   *
   * @param what name or id of the awaited resource
   */
  public <T> T await(String what, Duration within, Supplier<Optional<T>> look) {
    say(Text.of("aws.waiting", what));
    return poll(within, look)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.STEP_LATE,
                Text.of("aws.unfinished", what, DurationText.write(within))));
  }

  /** The first structure at a path; {@code TARGET_NOT_FOUND} if there is none. */
  public AwsAnswer one(AwsCall call, String path, String name) {
    return read(call).items(path).stream().findFirst().orElseThrow(() -> missing(name));
  }

  public static RunbookException missing(String name) {
    return new RunbookException(RunbookError.TARGET_NOT_FOUND, Text.of("aws.not-found", name));
  }

  /** Whether the error says that nothing was done. */
  public static boolean refused(AwsError error) {
    return ErrorCodes.refusal(error).isPresent();
  }

  /** AWS took the request, and failed later. */
  public static RunbookException failed(String name, String why) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.of("aws.failed", name, why));
  }

  /** The effect of a step that has nothing to send. */
  public static Text already(String name) {
    return Text.of("aws.already", name);
  }
}

package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.shipped.BundledHandlers;
import dev.tasuki.activities.shipped.TypedAwsHandlers;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A step as a run drives it: attempts that hand on their notes, probes, and a clock that pauses
 * move.
 */
final class InterruptedStep implements Attempt, AwsCalls, InstantSource {
  enum Mishap {
    KILLED_BEFORE,
    KILLED_AFTER,
    ANSWER_LOST,
    THROTTLED
  }

  /** No handler goes on after it, as none outlives its process. */
  private static final class WorkerKilled extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  record SentCall(AwsCall call, boolean changes) {}

  private static final AtomicInteger RUNS = new AtomicInteger();

  final List<SentCall> sent = new ArrayList<>();
  final AuditIds auditIds = new AuditIds();
  final SortedMap<String, Object> input;
  private final RehearsedAccount account;
  private final ActionHandler<?, ?> handler;
  private final String run = "run-" + RUNS.incrementAndGet();
  private Optional<SortedMap<String, Object>> approved = Optional.empty();
  private SortedMap<String, Object> noted = new TreeMap<>();
  private SortedMap<String, Object> fenced = new TreeMap<>();
  private Duration paused = Duration.ZERO;
  private int attempt = 1;
  private int group = 1;
  private int strikesAt = -1;
  private Mishap mishap = Mishap.KILLED_AFTER;

  InterruptedStep(RehearsedAccount account, String action, SortedMap<String, Object> input) {
    this.account = account;
    this.input = input;
    this.handler =
        Stream.concat(TypedAwsHandlers.on(this, this).stream(), BundledHandlers.on(this).stream())
            .filter(one -> one.contract().name().equals(action))
            .findFirst()
            .orElseThrow();
  }

  ContractFacts facts() {
    return handler.contract().facts(input);
  }

  Optional<InterruptedStep> undo() {
    return facts().inverse() instanceof Inverse.ByAction by
        ? Optional.of(new InterruptedStep(account, by.action(), by.inputs(input)))
        : Optional.empty();
  }

  Look approve() {
    Look look = look(handler);
    approved = Optional.of(new TreeMap<>(Json.tree(look.facts())));
    noted = fenced;
    sent.clear();
    return look;
  }

  /** As a run approves whose pinned contract does not name this fact. */
  void approveWithout(String fact) {
    assertThat(approve().facts()).containsKey(fact);
    approved.orElseThrow().remove(fact);
  }

  private <I extends Record> Look look(ActionHandler<I, ?> typed) {
    return typed.look(Inputs.decode(typed.contract(), input), this);
  }

  ActionAnswer act() {
    return act(handler);
  }

  private <I extends Record> ActionAnswer act(ActionHandler<I, ?> typed) {
    Outcome<?> outcome = typed.act(Inputs.decode(typed.contract(), input), this);
    return new ActionAnswer(Json.tree(outcome.output()), outcome.changed());
  }

  /**
   * An attempt that ends at this request. Of a killed one, only the notes of its last fence stay.
   */
  void interrupt(int request, Mishap how) {
    strikesAt = request;
    mishap = how;
    Throwable thrown = catchThrowable(this::act);
    switch (how) {
      case KILLED_BEFORE, KILLED_AFTER -> {
        // The adapter of the SDK reports an exception that it does not know by its name.
        assertThat(String.valueOf(thrown)).endsWith(WorkerKilled.class.getSimpleName());
        noted = fenced;
      }
      case ANSWER_LOST -> assertThat(thrown).isInstanceOf(NoAwsAnswer.class);
      case THROTTLED -> assertThat(thrown).isInstanceOf(AwsError.class);
    }
    attempt++;
  }

  ActionAnswer resume() {
    return facts().repeat() == Repeat.PROBE && mishap != Mishap.THROTTLED ? probe(handler) : act();
  }

  /** As after a person's retry of a step that failed. */
  ActionAnswer retry() {
    group++;
    attempt = 1;
    return act();
  }

  private <I extends Record> ActionAnswer probe(ActionHandler<I, ?> typed) {
    return switch (typed.probe(Inputs.decode(typed.contract(), input), this)) {
      case ProbeAnswer.Happened happened -> happened.answer();
      case ProbeAnswer.DidNotHappen _ -> {
        assertThat(account.effects()).as("did not happen").isEmpty();
        yield act();
      }
      case ProbeAnswer.CannotTell cannot ->
          throw new AssertionError(cannot.becauseText().english());
    };
  }

  private AwsAnswer send(AwsCall call, boolean changes, Supplier<AwsAnswer> request) {
    assertThat(facts().permissions())
        .as("%s needs", call)
        .contains(new Permission.Iam(permission(call)));
    sent.add(new SentCall(call, changes));
    if (sent.size() - 1 != strikesAt) {
      return request.get();
    }
    switch (mishap) {
      case KILLED_BEFORE -> {
        if (changes) {
          fence();
        }
      }
      case KILLED_AFTER -> assertThat(request.get()).isNotNull();
      case ANSWER_LOST, THROTTLED -> {
        account.play(
            Map.of(
                "faults",
                List.of(
                    Map.of(
                        "operation",
                        call.service() + ":" + call.operation(),
                        "times",
                        1,
                        "fault",
                        mishap == Mishap.THROTTLED ? "throttled" : "lost-answer"))));
        return request.get();
      }
    }
    throw new WorkerKilled();
  }

  /** Only S3 names its permissions otherwise than its operations. */
  private static String permission(AwsCall call) {
    return call.service().replace("efs", "elasticfilesystem")
        + ":"
        + switch (call.operation()) {
          case "ListObjectVersions" -> "ListBucketVersions";
          case "HeadObject" -> "GetObjectVersion";
          case "GetObjectTagging" -> "GetObjectVersionTagging";
          case "ListParts" -> "ListMultipartUploadParts";
          case "CopyObject", "CreateMultipartUpload", "UploadPartCopy", "CompleteMultipartUpload" ->
              "PutObject";
          default -> call.operation();
        };
  }

  @Override
  public AwsAnswer read(Attempt by, AwsCall call) {
    return send(call, false, () -> account.calls().read(by, call));
  }

  @Override
  public AwsAnswer change(Attempt by, AwsCall call) {
    return send(call, true, () -> account.calls().change(by, call));
  }

  @Override
  public AwsAnswer sendToRunner(Attempt attempt, AwsCall call, Runnable fence) {
    throw new AssertionError("a typed action must not bypass the limits: " + call);
  }

  @Override
  public AwsAnswer stop(Attempt by, AwsCall call) {
    return send(call, false, () -> account.calls().stop(by, call));
  }

  @Override
  public Optional<String> changeRole(Attempt by) {
    return account.calls().changeRole(by);
  }

  @Override
  public boolean rehearse(Attempt by, AwsCall call) {
    return account.calls().rehearse(by, call);
  }

  @Override
  public ActionCall call() {
    return new ActionCall(
        input,
        new Target("test", "account", "test", FakeAwsSetup.REGION, "test", ""),
        new RunReference(run, run, "test"),
        Mode.EXECUTE,
        "step",
        group,
        attempt,
        approved,
        Optional.of(fenced),
        Optional.empty(),
        Optional.empty(),
        new Lineage(Optional.of(run), Instant.EPOCH),
        List.of());
  }

  @Override
  public void fence() {
    fenced = noted;
    auditIds.announce();
  }

  @Override
  public void progress(Map<String, Object> progress) {
    noted = Json.tree(progress);
  }

  @Override
  public Map<String, Object> lastProgress() {
    return noted;
  }

  @Override
  public void pause(Duration duration) {

    paused = paused.plus(duration);
    assertThat(paused).as("waited for %s", noted).isLessThan(Duration.ofMinutes(5));
  }

  @Override
  public Instant instant() {
    return Instant.now().plus(paused);
  }
}

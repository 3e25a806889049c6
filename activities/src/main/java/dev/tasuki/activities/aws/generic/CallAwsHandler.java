package dev.tasuki.activities.aws.generic;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.aws.AwsFailures;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.answer.AwsAnswers;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.CallAws.Input;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.MomentText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Calls one operation, as its row of the reviewed table says. */
public final class CallAwsHandler implements PreparingHandler<Input, Object> {
  /**
   * The time allowed for paging. Together with the last request in flight, it fits within the time
   * limit of a read.
   */
  private static final Duration PAGING = Duration.ofSeconds(10);

  /** How far AWS's clock may be behind the worker's. */
  private static final Duration CLOCKS = Duration.ofSeconds(30);

  /** In a default VPC, EC2 reports success and lists the rules that it has not found. */
  private static final String UNKNOWN_RULES = "unknownIpPermissions";

  private static final String SENT_AT = "sentAt";
  private static final String SENT_AS = "sentAs";

  private final AwsCalls aws;
  private final ParameterSecrets secrets;
  private final InstantSource clock;

  public CallAwsHandler(AwsCalls aws, ParameterSecrets secrets, InstantSource clock) {
    this.aws = aws;
    this.secrets = secrets;
    this.clock = clock;
  }

  @Override
  public Prepared<Object> prepare(Input input, Attempt attempt) {
    ReviewedRow row = row(input);
    AwsCall call = call(input);
    if (!row.risk().changes()) {
      return Prepared.inSteps(
          Map.of(),
          () -> List.of(Text.of("effect.reads-only")),
          () -> new Outcome<>(read(input, attempt), false));
    }
    Target target = attempt.call().target();
    RowReads reads = new RowReads(aws, attempt, call);
    SortedMap<String, Object> facts = presentFacts(row, reads, target);
    ComparedValues.in(attempt.call()).ifPresent(left -> OverwrittenValues.check(call, reads, left));
    Text effect =
        Text.of(
            "aws.calls",
            call,
            target.account(),
            input.region().isEmpty() ? target.region() : input.region());
    Supplier<List<Text>> effects =
        () ->
            Stream.concat(Stream.of(effect), PresentValues.of(call, row, facts, reads).stream())
                .toList();
    return Prepared.inSteps(facts, effects, () -> change(call, row, attempt))
        .afterLoss(afterLoss(facts, row, reads, attempt))
        .rehearsedWherePossible(() ->
            aws.rehearse(
                attempt,
                ShapedValues.withSecrets(
                    call, reference -> secrets.placeholder(reference, attempt))));
  }

  private static SortedMap<String, Object> presentFacts(
      ReviewedRow row, RowReads reads, Target target) {
    SortedMap<String, Object> facts = row.facts().map(reads::facts).orElseGet(TreeMap::new);
    facts.put(CallAws.ACCOUNT, target.id().orElse(target.account()));
    return facts;
  }

  @Override
  public Look values(Input input, Attempt attempt) {
    AwsCall call = call(input);
    RowReads reads = new RowReads(aws, attempt, call);
    Map<String, Object> facts = presentFacts(row(input), reads, attempt.call().target());
    return OverwrittenValues.read(call, reads)
        .map(values -> ComparedValues.of(facts, values.kept()))
        .orElseGet(ComparedValues::none);
  }

  /**
   * A fact that a lost request itself removed or set does not invalidate the approval. Any other
   * difference does.
   */
  private static Map<String, Object> afterLoss(
      Map<String, Object> facts, ReviewedRow row, RowReads reads, Attempt attempt) {
    Map<String, Object> judged = new TreeMap<>(facts);
    if (sentAt(attempt).isPresent()) {
      attempt
          .call()
          .approvedFacts()
          .orElseGet(TreeMap::new)
          .forEach((name, approved) -> {
            judged.replace(name, ReviewedRow.FactsRead.ABSENT, approved);
            row.facts()
                .flatMap(read -> reads.after(read, name))
                .ifPresent(own -> judged.replace(name, own, approved));
          });
    }
    return judged;
  }

  private Object read(Input input, Attempt attempt) {
    AwsCall call = call(input);
    List<String> requestIds = new ArrayList<>();
    Supplier<Instant> end = Suppliers.memoize(() -> clock.instant().plus(PAGING));
    Supplier<AwsAnswer> reading =
        () ->
            JoinedPages.read(
                call,
                input.limit(),
                () -> end.get().isAfter(clock.instant()),
                page -> send(page, attempt, aws::read, requestIds));
    Map<String, Object> answer =
        input.waiter().isEmpty()
            ? reading.get().fields()
            : new WaiterPoll(call, input.waiter())
                .answer(reading, attempt.call().mode() == Mode.EXECUTE);
    if (input.complete() && Boolean.TRUE.equals(answer.get(JoinedPages.TRUNCATED))) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, AwsAnswers.cut(input.operation(), input.limit()));
    }
    AlterationLog.fields(
        AwsAnswers.incompleteLists(
            Json.mapper().valueToTree(attempt.call().input()), Json.mapper().valueToTree(answer)));
    return RunbookAnswers.json(call, answer, requestIds);
  }

  private Outcome<Object> change(AwsCall call, ReviewedRow row, Attempt attempt) {
    Map<String, Object> before = attempt.lastProgress();
    Optional<Instant> lost = sentAt(attempt);
    // The fence takes this to Temporal before the request leaves.
    attempt.progress(
        Map.of(
            SENT_AT, lost.orElseGet(clock::instant).toString(), SENT_AS, attempt.call().token()));
    // Made before secrets are put in: it tells nothing of them, and outlasts their rotation.
    AwsCall request =
        ShapedValues.operation(call)
            .token()
            .map(name -> call.with(name, call.token(attempt)))
            .orElse(call);
    List<String> requestIds = new ArrayList<>();
    try {
      AwsAnswer answer = send(request, attempt, aws::change, requestIds);
      if (answer.fields().get(UNKNOWN_RULES) instanceof List<?> rules && !rules.isEmpty()) {
        refuseIfTimedUndo(call, attempt);
      }
      return new Outcome<>(RunbookAnswers.json(call, answer.fields(), requestIds), true);
    } catch (AwsError | NoAwsAnswer e) {
      if (e instanceof AwsError error && row.meansDone(error.code(), call.params())) {
        refuseIfTimedUndo(call, attempt);
        return new Outcome<>(RunbookAnswers.json(call, Map.of(), requestIds), lost.isPresent());
      }
      if (!(new AwsFailures().read(e).orElseThrow() instanceof TargetFailure.Unanswered)) {
        attempt.progress(before);
      }
      throw e;
    }
  }

  /** AWS answers alike whether a rule was removed, also by a lost attempt, or only edited. */
  private static void refuseIfTimedUndo(AwsCall call, Attempt attempt) {
    if (ComparedValues.in(attempt.call()).isPresent()) {
      throw new RunbookException(
          RunbookError.CHANGED_MEANWHILE, Text.of("timed.not-as-added", call.operation()));
    }
  }

  private AwsAnswer send(
      AwsCall call,
      Attempt attempt,
      BiFunction<Attempt, AwsCall, AwsAnswer> sending,
      List<String> requestIds) {
    List<String> resolved = new ArrayList<>();
    AwsCall request =
        ShapedValues.withSecrets(
            call,
            reference -> {
              resolved.add(secrets.find(reference, attempt, aws));
              return resolved.getLast();
            });
    try {
      AwsAnswer answer = sending.apply(attempt, request);
      requestIds.add(answer.requestId());
      return answer;
    } catch (AwsError e) {
      requestIds.add(e.requestId());
      throw e.without(resolved);
    }
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    AwsCall call = call(input);
    // Where nothing says when it was sent, as after a reset, it may have been any time of the run.
    List<Instant> since =
        sentAt(lost)
            .map(sent -> List.of(sent.minus(CLOCKS)))
            .orElseGet(() -> List.of(lost.call().lineage().since().minus(CLOCKS), clock.instant()));
    return row(input)
        .probe()
        .map(effect -> new RowReads(aws, lost, call).probe(effect, since))
        .orElseGet(() -> new ProbeAnswer.CannotTell(Text.of("probe.none", call)));
  }

  /** When an attempt of this group first sent a request whose outcome is unknown. */
  private static Optional<Instant> sentAt(Attempt attempt) {
    Map<String, Object> noted = attempt.lastProgress();
    return attempt.call().token().equals(noted.get(SENT_AS))
        ? MomentText.parse(String.valueOf(noted.get(SENT_AT)))
        : Optional.empty();
  }

  private static AwsCall call(Input input) {
    return AwsCall.of(input.service(), input.operation(), input.params()).inRegion(input.region());
  }

  /**
   * Looks the operation up in this worker's own table, regardless of what the release that checked
   * the runbook allowed.
   */
  private static ReviewedRow row(Input input) {
    return AwsServices.find(input.service())
        .filter(service -> service.findOperation(input.operation()).isPresent())
        .map(service -> service.row(input.operation()))
        .filter(row -> row.refused().isEmpty())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.INPUT_INVALID, Text.of("aws.not-callable", call(input))));
  }
}

package dev.tasuki.activities.aws.generic;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.EffectRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.FactsRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.RowRead;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The reads that the reviewed table names for a change: its approval facts, and its probe. */
final class RowReads {
  private static final int MOST_ITEMS = 2_000;

  private final AwsCalls aws;
  private final Attempt attempt;
  private final AwsCall change;
  private final Bindings params;
  private final Map<RowRead, AwsAnswer> answers = new HashMap<>();

  RowReads(AwsCalls aws, Attempt attempt, AwsCall change) {
    this.aws = aws;
    this.attempt = attempt;
    this.change = change;
    this.params =
        Bindings.of(Map.of("params", Values.fromJson(change.params(), new ValueType.Dyn())));
  }

  private record ReadResult(Bindings bindings, boolean absent, boolean truncated) {}

  SortedMap<String, Object> facts(FactsRead wanted) {
    ReadResult seen = read(wanted.read());
    if (seen.truncated()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, tooMany(wanted.read()));
    }
    SortedMap<String, Object> facts = new TreeMap<>();
    wanted
        .values()
        .forEach((name, expression) ->
            facts.put(
                name,
                seen.absent()
                    ? FactsRead.ABSENT
                    : Values.toJson(
                        Expressions.evaluate(new Expression(expression), seen.bindings()))));
    return facts;
  }

  /** The value that the change itself gives a fact, if the row and the parameters say it. */
  Optional<Object> after(FactsRead facts, String name) {
    try {
      return Optional.ofNullable(facts.after().get(name))
          .map(expression ->
              Values.toJson(Expressions.evaluate(new Expression(expression), params)));
    } catch (RunbookException e) {
      if (Expressions.lacksKey(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Whether the change happened.
   *
   * @param since the times at which its request may have been sent; an answer has to hold for each
   */
  ProbeAnswer probe(EffectRead effect, List<Instant> since) {
    String operation = effect.read().operation();
    try {
      ReadResult seen = read(effect.read());
      if (seen.truncated()) {
        return new ProbeAnswer.CannotTell(tooMany(effect.read()));
      }
      List<Bindings> cases =
          since.stream().map(time -> seen.bindings().with("since", time)).toList();
      if (holds(effect.happened(), cases)) {
        Map<String, Object> answer =
            Json.tree(Expressions.renderTree(effect.answer(), cases.getFirst()));
        return new ProbeAnswer.Happened(
            new ActionAnswer(RunbookAnswers.json(change, answer, List.of()), true));
      }
      return holds(effect.notHappened(), cases)
          ? new ProbeAnswer.DidNotHappen(Text.of("probe.no-effect", operation, change))
          : new ProbeAnswer.CannotTell(Text.of("probe.cannot-tell", operation, change));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.EXPRESSION_INVALID) {
        throw e;
      }
      return new ProbeAnswer.CannotTell(Text.of("probe.unreadable", CauseText.message(e)));
    }
  }

  private static boolean holds(String condition, List<Bindings> cases) {
    return cases.stream().allMatch(one -> Expressions.test(new Expression(condition), one));
  }

  private Text tooMany(RowRead read) {
    return Text.of("probe.too-many", read.operation(), change);
  }

  /** As AWS gives it. Each read is sent once. */
  AwsAnswer answer(RowRead read) {
    return answers.computeIfAbsent(read, _ -> aws.readAll(attempt, call(read), MOST_ITEMS));
  }

  private AwsCall call(RowRead read) {
    return AwsCall.of(
            change.service(),
            read.operation(),
            Json.tree(Expressions.renderTree(read.with(), params)))
        .inRegion(change.region());
  }

  private ReadResult read(RowRead read) {
    AwsCall call = call(read);
    try {
      AwsAnswer answer = answer(read);
      return new ReadResult(
          params.with("result", RunbookAnswers.value(call, answer.fields())),
          false,
          answer.bool(JoinedPages.TRUNCATED));
    } catch (AwsError e) {
      if (!read.absent().contains(e.code())) {
        throw e;
      }
      return new ReadResult(
          params.with("result", RunbookAnswers.value(call, Map.of())), true, false);
    }
  }
}

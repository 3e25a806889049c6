package dev.tasuki.activities.aws.action;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.json.Json;

/**
 * A handler that changes something in an account. Its preview rehearses the requests that it plans.
 */
public abstract class AwsHandler<I extends Record, O> implements PreparingHandler<I, O> {
  private final AwsSteps steps;

  protected AwsHandler(AwsSteps steps) {
    this.steps = steps;
  }

  /** Reads, decides, and names by {@link AwsStep#plan} what it will send; changes nothing. */
  protected abstract Prepared<O> prepare(I input, AwsStep step);

  @Override
  public final Prepared<O> prepare(I input, Attempt attempt) {

    AwsStep step = step(attempt);
    return prepare(input, step).rehearsedWherePossible(step::rehearse);
  }

  protected final AwsStep step(Attempt attempt) {
    return steps.of(attempt);
  }

  protected static ProbeAnswer happened(Record output) {
    return new ProbeAnswer.Happened(new ActionAnswer(Json.tree(output), true));
  }
}

package dev.tasuki.e2e.matrix;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.e2e.matrix.LedgerAction.Input;
import dev.tasuki.e2e.matrix.LedgerAction.Output;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Changes the ledger as a handler of Tasuki would: reads, fences, changes, and reads once more. */
@SuppressWarnings("deprecation") // An own action as the releases had them: it must still run.
final class LedgerHandler implements PreparingHandler<Input, Output> {
  private final LedgerCaller ledger;
  private final LedgerAction kind;
  private final boolean erases;

  /**
   * One of the handlers.
   *
   * @param erases whether it takes back what the other one of its kind writes
   */
  LedgerHandler(String url, LedgerAction kind, boolean erases) {
    this.ledger = new LedgerCaller(url);
    this.kind = kind;
    this.erases = erases;
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return erases ? kind.erasing() : kind.contract();
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return Prepared.inSteps(
        Map.of(), () -> List.of("writes " + input.entry()), () -> write(input, attempt));
  }

  private Outcome<Output> write(Input input, Attempt attempt) {
    send(Ask.What.READ, input, attempt.call(), LedgerAction.HELD);
    attempt.fence();
    boolean changed =
        send(Ask.What.CHANGE, input, attempt.call(), LedgerAction.REQUEST).equals("done");
    send(Ask.What.CONFIRM, input, attempt.call(), LedgerAction.HELD);
    return new Outcome<>(new Output(input.entry()), changed);
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    if (kind != LedgerAction.PROBE) {
      return PreparingHandler.super.probe(input, lost);
    }
    return send(Ask.What.FIND, input, lost.call(), LedgerAction.HELD).equals("there")
        ? new ProbeAnswer.Happened(new ActionAnswer(Json.tree(new Output(input.entry())), true))
        : new ProbeAnswer.DidNotHappen("the ledger has no entry with this token");
  }

  private String send(Ask.What what, Input input, ActionCall call, Duration timeout) {
    String name = erases ? Entry.undoing(input.entry()) : input.entry();
    Ask ask = new Ask(what, new Entry(call.run().workflowId(), name), kind, call.token());
    return ledger.send(ask, timeout);
  }
}

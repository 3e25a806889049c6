package dev.tasuki.e2e.matrix;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.protocol.activity.Look;
import java.util.List;
import java.util.TreeMap;

/** Reads whether an entry is in the ledger; what was accepted may have failed since. */
@SuppressWarnings("deprecation") // An own action as the releases had them: it must still run.
final class ReadOnlyHandler
    implements ReadingHandler<ReadOnlyHandler.Input, ReadOnlyHandler.Output> {
  static final String ACTION = "ledger.look";

  static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read(ACTION, Input.class, Output.class)
          .summary("Reads whether an entry is in the ledger.")
          .manual("Read the ledger.")
          .build();

  private final LedgerCaller ledger;

  ReadOnlyHandler(String url) {
    this.ledger = new LedgerCaller(url);
  }

  /** What to look for. */
  record Input(
      @Describe(value = "The entry.", example = "a") @Targets @Bounds(max = "20") String entry) {}

  /** What was found. */
  record Output(@Describe(value = "It is there.", example = "true") boolean there) {}

  @Override
  public ActionContract<Input, Output> contract() {
    return CONTRACT;
  }

  @Override
  public Output read(Input input, Attempt attempt) {
    Entry entry = new Entry(attempt.call().run().workflowId(), input.entry());
    Ask ask = new Ask(Ask.What.LOOK, entry, LedgerAction.SAFE, "");
    return new Output(ledger.send(ask, LedgerAction.REQUEST).equals("there"));
  }

  @Override
  public Look look(Input input, Attempt attempt) {
    return new Look(new TreeMap<>(), List.of("reads " + input.entry()), Fidelity.NONE);
  }
}

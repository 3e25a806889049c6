package dev.tasuki.activities.handler;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.Look;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A handler that makes changes. {@link #prepare} describes the change; this interface compares it
 * with the approved facts before sending it.
 */
public non-sealed interface PreparingHandler<I extends Record, O> extends ActionHandler<I, O> {
  /** Reads the target and decides; changes nothing. */
  Prepared<O> prepare(I input, Attempt attempt);

  /** What the contract says of these inputs. */
  default ContractFacts facts(I input, Attempt attempt) {
    return contract().facts(attempt.call().input());
  }

  /** Does it again where the target was changed between reading and sending. */
  default <T> T readAgain(Attempt attempt, Supplier<T> readAndSend) {
    return readAndSend.get();
  }

  @Override
  default Outcome<O> act(I input, Attempt attempt) {
    AtomicBoolean tried = new AtomicBoolean(attempt.call().attempt() > 1);
    Prepared.Rest<O> rest =
        readAgain(
            attempt,
            () -> {
              Prepared<O> prepared = prepare(input, attempt);
              ApprovedFacts.check(
                  contract(),
                  facts(input, attempt),
                  attempt.call(),
                  prepared.facts(tried.getAndSet(true)));
              return prepared.send();
            });
    return rest.finish();
  }

  /** Reads the values that this call would overwrite as the undo of a timed change. */
  default Look values(I input, Attempt attempt) {
    Look look = look(input, attempt);
    return look.facts().isEmpty()
        ? ComparedValues.none()
        : ComparedValues.of(look.facts(), Map.of());
  }

  @Override
  default Look look(I input, Attempt attempt) {
    return readAgain(attempt, () -> prepare(input, attempt).look(contract().dryRun()));
  }
}

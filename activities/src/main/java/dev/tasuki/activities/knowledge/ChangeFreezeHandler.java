package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.knowledge.ChangeFreeze.Input;
import dev.tasuki.catalogue.knowledge.ChangeFreeze.Output;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells of the freeze that covers a place now; of several, the one that ends last.
 *
 * @param freezes those of tasuki.yml and those that users declared
 * @param places the configured cluster or account of a name; throws for an unknown one
 */
public record ChangeFreezeHandler(
    Supplier<List<Freeze>> freezes, Function<String, Target> places, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Target own = attempt.call().target();
    String name = input.target().isEmpty() ? own.name() : input.target();
    Target place = name.equals(own.name()) && !own.isPlace() ? own : places.apply(name);
    Instant now = clock.instant();
    return freezes.get().stream()
        .filter(freeze -> freeze.covers(place))
        .flatMap(freeze -> freeze.endIfOn(now).map(end -> Map.entry(freeze, end)).stream())
        .max(Map.Entry.comparingByValue())
        .map(on -> frozen(on.getKey(), on.getValue()))
        .orElseGet(() -> new Output(false, "", "", Instant.EPOCH));
  }

  private static Output frozen(Freeze freeze, Instant end) {
    return new Output(
        true,
        freeze.name(),
        ShortText.of(freeze.reason(), 512),
        end.equals(Instant.MAX) ? Instant.EPOCH : end);
  }
}

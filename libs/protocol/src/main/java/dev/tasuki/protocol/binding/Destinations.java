package dev.tasuki.protocol.binding;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says where a call goes. */
public interface Destinations {
  /** For handlers that no settings point anywhere. */
  Destinations NONE =
      new Destinations() {
        @Override
        public List<BoundPart> namedBy(
            ActionContract<?, ?> contract, Map<String, ?> input, Target target) {
          return List.of();
        }

        @Override
        public Optional<String> valueOf(BoundPart part) {
          return Optional.empty();
        }
      };

  /**
   * The parts that a call names, without their values.
   *
   * @param input may lack what is not known yet
   */
  List<BoundPart> namedBy(ActionContract<?, ?> contract, Map<String, ?> input, Target target);

  /** What a part stands for today; empty if it is gone, or this process cannot know. */
  Optional<String> valueOf(BoundPart part);

  /** The parts that a call names, with today's values. */
  default List<BoundPart> of(ActionContract<?, ?> contract, Map<String, ?> input, Target target) {
    return namedBy(contract, input, target).stream()
        .distinct()
        .flatMap(part -> valueOf(part).map(part::withValue).stream())
        .toList();
  }
}

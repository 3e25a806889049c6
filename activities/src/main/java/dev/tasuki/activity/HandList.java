package dev.tasuki.activity;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hands of a worker, by the name of their action. */
public final class HandList {

  private final SortedMap<String, Hand<?, ?>> byAction = new TreeMap<>();
  private final Set<String> unconfigured;

  /**
   * Checks and keeps them.
   *
   * @param unconfigured actions whose hand is left out, since its system is not configured
   * @throws IllegalArgumentException when two do one action, or one could change something without
   *     being compared with its approval
   */
  public HandList(List<? extends Hand<?, ?>> hands, Set<String> unconfigured) {
    this.unconfigured = Set.copyOf(unconfigured);
    for (Hand<?, ?> hand : hands) {
      String action = hand.contract().name();
      if (hand.contract().risk().changes() && !(hand instanceof PreparingHand)) {
        throw new IllegalArgumentException(
            action + " changes something; make its handler a PreparingHand");
      }
      if (byAction.put(action, hand) != null) {
        throw new IllegalArgumentException("two handlers exist for " + action);
      }
    }
  }

  public HandList with(List<? extends Hand<?, ?>> more) {
    return new HandList(Stream.concat(all().stream(), more.stream()).toList(), unconfigured);
  }

  public List<Hand<?, ?>> all() {
    return List.copyOf(byAction.values());
  }

  public Optional<Hand<?, ?>> find(String action) {
    return Optional.ofNullable(byAction.get(action));
  }

  /** The hand of a contract that is known to have one. */
  @SuppressWarnings("unchecked") // A contract's hand has its types.
  public <I extends Record, O> Hand<I, O> of(ActionContract<I, O> contract) {
    return (Hand<I, O>) find(contract.name()).orElseThrow(() -> missing(contract.name()));
  }

  /**
   * Whether the action has a contract and no hand: runbooks can be written against it and tested,
   * but not run.
   */
  public boolean contractOnly(String action) {
    return StandardCatalogue.get().find(action).isPresent()
        && !byAction.containsKey(action)
        && !unconfigured.contains(action);
  }

  /** Why there is no hand for it. */
  RunbookException missing(String action) {
    if (contractOnly(action)) {
      return new RunbookException(
          RunbookError.ACTION_WITHOUT_HAND,
          ("this version of Tasuki has no action handler for \"%s\", only its contract; nothing was done: do"
                  + " it by hand (docs/reference/actions.md says how), or take a version that has one")
              .formatted(action));
    }
    return unconfigured.contains(action)
        ? new RunbookException(
            RunbookError.TARGET_UNCONFIGURED,
            ("this worker cannot do \"%s\": its tasuki.yml does not configure the system that it"
                    + " works with; nothing was done")
                .formatted(action))
        : new RunbookException(
            RunbookError.ACTION_UNKNOWN,
            "this worker has no action handler for \"%s\"; start a worker of a newer release"
                .formatted(action));
  }
}

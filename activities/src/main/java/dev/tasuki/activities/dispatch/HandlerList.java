package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.binding.Destinations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The handlers of a worker, by the name of their action. */
public final class HandlerList {

  private final SortedMap<String, ActionHandler<?, ?>> byAction = new TreeMap<>();
  private final Set<String> unconfigured;
  private final Function<String, Optional<Text>> whyUnusable;
  private final PreviewWarnings warnings;
  private final Destinations destinations;

  /**
   * Validates the handlers and indexes them by action.
   *
   * @param unconfigured actions whose handler is left out, since its system is not configured
   * @throws IllegalArgumentException if two handle the same action, or one could make a change
   *     without comparing it with its approval
   */
  public HandlerList(List<? extends ActionHandler<?, ?>> handlers, Set<String> unconfigured) {
    this(handlers, unconfigured, _ -> Optional.empty(), PreviewWarnings.NONE, Destinations.NONE);
  }

  private HandlerList(
      List<? extends ActionHandler<?, ?>> handlers,
      Set<String> unconfigured,
      Function<String, Optional<Text>> whyUnusable,
      PreviewWarnings warnings,
      Destinations destinations) {
    this.warnings = warnings;
    this.destinations = destinations;
    this.whyUnusable = whyUnusable;
    this.unconfigured = Set.copyOf(unconfigured);
    for (ActionHandler<?, ?> handler : handlers) {
      String action = handler.contract().name();
      if (handler.contract().risk().changes()
          && !(handler instanceof PreparingHandler || handler instanceof DetachedHandler)) {
        throw new IllegalArgumentException(
            action + " changes something; make its handler a PreparingHandler");
      }
      if (handler.contract().repeat() == Repeat.ATTACH && !(handler instanceof DetachedHandler)) {
        throw new IllegalArgumentException(
            action + " cannot have the repeat class attach, which is only for scripts");
      }
      if (byAction.put(action, handler) != null) {
        throw new IllegalArgumentException("two handlers exist for " + action);
      }
    }
  }

  public HandlerList with(List<? extends ActionHandler<?, ?>> more) {
    return new HandlerList(
        Stream.concat(all().stream(), more.stream()).toList(),
        unconfigured,
        whyUnusable,
        warnings,
        destinations);
  }

  /** The same handlers, whose previews get these warnings. */
  public HandlerList withWarnings(PreviewWarnings added) {
    return new HandlerList(all(), unconfigured, whyUnusable, added, destinations);
  }

  /** The same handlers, whose calls go where these say. */
  public HandlerList goingTo(Destinations places) {
    return new HandlerList(all(), unconfigured, whyUnusable, warnings, places);
  }

  Destinations destinations() {
    return destinations;
  }

  PreviewWarnings warnings() {
    return warnings;
  }

  /**
   * Adds the handlers of plug-ins. An action whose name is taken, as by a handler that is built
   * into a team's worker, is refused, because nobody can tell which of the two was approved.
   *
   * @param reasons says why a declared action has no handler
   */
  public HandlerList withPlugins(
      List<ActionHandler<?, ?>> plugins, Function<String, Optional<Text>> reasons) {
    Set<String> taken =
        plugins.stream()
            .map(handler -> handler.contract().name())
            .filter(action -> find(action).isPresent())
            .collect(Collectors.toSet());
    return new HandlerList(
        Stream.concat(all().stream(), plugins.stream())
            .filter(handler -> !taken.contains(handler.contract().name()))
            .toList(),
        unconfigured,
        action ->
            taken.contains(action)
                ? Optional.of(Text.of("plugin-code.taken", action))
                : reasons.apply(action),
        warnings,
        destinations);
  }

  public List<ActionHandler<?, ?>> all() {
    return List.copyOf(byAction.values());
  }

  public Optional<ActionHandler<?, ?>> find(String action) {
    return Optional.ofNullable(byAction.get(action));
  }

  /** The handler of a contract that is known to have one. */
  @SuppressWarnings("unchecked") // A contract's handler has its types.
  public <I extends Record, O> ActionHandler<I, O> of(ActionContract<I, O> contract) {
    return (ActionHandler<I, O>) find(contract.name()).orElseThrow(() -> missing(contract.name()));
  }

  /**
   * Whether the action has a contract and no handler: runbooks can be written against it and
   * tested, but not run.
   */
  public boolean contractOnly(String action) {
    return StandardCatalogue.get().find(action).isPresent()
        && !byAction.containsKey(action)
        && !unconfigured.contains(action);
  }

  RunbookException missing(String action) {
    if (contractOnly(action)) {
      return new RunbookException(
          RunbookError.ACTION_WITHOUT_HAND, Text.of("handler.unwritten", action));
    }
    if (unconfigured.contains(action)) {
      return new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("handler.unconfigured", action));
    }
    return whyUnusable
        .apply(action)
        .map(why -> new RunbookException(RunbookError.OWN_ACTION_INVALID, why))
        .orElseGet(() ->
            new RunbookException(
                RunbookError.ACTION_UNKNOWN,
                Text.of("handler.unknown", action).then(Text.of("plugin-code.missing"))));
  }
}

package dev.tasuki.activities.plugin;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Read;
import dev.tasuki.sdk.internal.ActionTypes;
import dev.tasuki.sdk.internal.DurationSyntax;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.lang.reflect.RecordComponent;
import java.sql.Driver;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The one instance of an action's class, which has been compared with its contract.
 *
 * @param instance a {@link Read} or a {@link Change}
 */
record ActionCode(DeclaredAction action, Object instance, Class<? extends Record> input) {
  /**
   * Runs the class's initialiser and constructor, and throws a {@link RunbookException} if they
   * fail.
   */
  static ActionCode load(DeclaredAction action, String className, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(className, false, loader);
      compare(action, type);
      if (loader instanceof PluginClassLoader) {
        // A JDBC driver registers itself when it is loaded.
        ServiceLoader.load(Driver.class, loader).forEach(_ -> {});
      }
      return new ActionCode(action, type.getConstructor().newInstance(), ActionTypes.input(type));
    } catch (RunbookException e) {
      throw e;
    } catch (ReflectiveOperationException | RuntimeException | Error e) {
      throw ActionFailures.broken(ActionFailures.describe(e, CallMask.withoutSecrets()));
    }
  }

  /** A build that skips the annotation processor can leave an outdated contract in the jar. */
  private static void compare(DeclaredAction action, Class<?> type) {
    Action written = type.getAnnotation(Action.class);
    if (written == null) {
      throw differs("@Action");
    }
    boolean changes = action.risk().changes();
    require("name", written.name().equals(action.name()));
    require(
        "Read/Change",
        Change.class.isAssignableFrom(type) == changes
            && Read.class.isAssignableFrom(type) != changes);
    require("target", written.target().name().equals(action.place().name()));
    require(
        "facts", Set.copyOf(List.of(written.facts())).equals(Set.copyOf(action.approvalFacts())));
    require(
        "inputs",
        Stream.of(ActionTypes.input(type).getRecordComponents())
            .map(RecordComponent::getName)
            .sorted()
            .toList()
            .equals(action.inputs().stream().map(ContractSchema.Input::name).sorted().toList()));
    if (changes) {
      Timing timing = action.timing();
      require("risk", written.risk().name().equals(action.risk().name()));
      require("idempotent", written.idempotent() == (action.repeat() == Repeat.SAFE));
      require(
          "tokenLifetime", DurationSyntax.parse(written.tokenLifetime()).equals(timing.token()));
      require(
          "requestTimeout",
          DurationSyntax.parse(written.requestTimeout()).equals(Optional.of(timing.request())));
      require(
          "visibleAfter",
          DurationSyntax.parse(written.visibleAfter()).equals(Optional.of(timing.visibility())));
      require(
          "undo",
          Optional.ofNullable(written.undo().getAnnotation(Action.class))
              .map(Action::name)
              .equals(
                  action.inverse() instanceof Inverse.ByAction undo
                      ? Optional.of(undo.action())
                      : Optional.empty()));
    }
  }

  private static void require(String part, boolean agrees) {
    if (!agrees) {
      throw differs(part);
    }
  }

  private static RunbookException differs(String part) {
    return ActionFailures.broken(Text.of("plugin-code.differs", part));
  }
}

package dev.tasuki.activities.plugin;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sdk.Json;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls the methods of one action, with its records, its context and its time limit. */
final class SdkAction {
  /** The run gives a preview or a probe one minute, and sends no heartbeat that would end it. */
  private static final Duration LONGEST_LOOK = Duration.ofSeconds(55);

  private final ActionCode code;
  private final PluginSettings settings;
  private final PluginSecrets secrets;
  private final ContextSources sources;
  private final ActionThreads threads;

  /** A call of the action's code. */
  @FunctionalInterface
  interface Invocation<T> {
    T with(Record input) throws Exception;
  }

  SdkAction(
      ActionCode code, PluginSettings settings, PluginSecrets secrets, ContextSources sources) {
    this(code, settings, secrets, sources, Thread::start);
  }

  SdkAction(
      ActionCode code,
      PluginSettings settings,
      PluginSecrets secrets,
      ContextSources sources,
      Consumer<Thread> starter) {
    this.code = code;
    this.settings = settings;
    this.secrets = secrets;
    this.sources = sources;
    this.threads =
        new ActionThreads(
            code.action().name(), code.instance().getClass().getClassLoader(), starter);
  }

  DeclaredAction declared() {
    return code.action();
  }

  Optional<String> settingsDigest() {
    return settings.digest();
  }

  Object instance() {
    return code.instance();
  }

  /** Returns the context for one call, or throws if the plug-in is not set up for it. */
  ActionContext context(CallGuard guard, Optional<Map<String, Object>> before) {
    Target target = guard.call().target();
    if (!settings.serves(target)) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("plugin-code.other-target", declared().plugin(), target.name()));
    }
    secrets.readAll();
    return new ActionContext(declared(), settings.settings(), secrets, sources, guard, before);
  }

  /**
   * Runs the invocation, and closes its context. A failure is reported as if nothing was changed.
   */
  <T> T call(DeclaredInput input, ActionContext context, Invocation<T> invocation) {
    Duration limit = declared().timing().attempt();
    boolean looks = declared().risk().changes() && !context.guard().applies();
    return threads.call(
        looks ? Collections.min(List.of(limit, LONGEST_LOOK)) : limit,
        () -> {
          try {
            T result = invocation.with(bound(input, context));
            context.guard().requireRunning();
            return result;
          } catch (Exception | Error e) {
            // If the attempt was stopped, that is the cause, however the action has wrapped it.
            Throwable cause = context.guard().stop().map(Throwable.class::cast).orElse(e);
            throw ActionThreads.asWorker(
                () -> ActionFailures.of(declared().name(), cause, context.mask()));
          }
        },
        context::close);
  }

  private Record bound(DeclaredInput input, ActionContext context) {
    try {
      return Json.of(input.values()).as(code.input());
    } catch (IllegalArgumentException e) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of(
              "test.cannot-be-called",
              declared().name(),
              ActionFailures.describe(e, context.mask())));
    }
  }

  /** Returns an output record as checked and masked JSON. */
  SortedMap<String, Object> output(@Nullable Record output, ActionContext context) {
    Object json;
    try {
      json = Json.of(output).value();
    } catch (IllegalArgumentException e) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "declared.wrong-output",
              declared().name(),
              ActionFailures.describe(e, context.mask())));
    }
    SortedMap<String, Object> checked =
        ActionThreads.asWorker(() -> declared().checkedOutput(returned(json)));
    return context.mask().fields(checked);
  }

  <T> T returned(@Nullable T result) {
    if (result == null) {
      throw ActionFailures.broken(Text.of("plugin-code.null", declared().name()));
    }
    return result;
  }
}

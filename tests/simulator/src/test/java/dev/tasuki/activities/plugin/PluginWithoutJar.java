package dev.tasuki.activities.plugin;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sdk.Change;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives an object the real handler of a plug-in's change. Its code takes no time, so it runs on the
 * caller's thread, which saves a fifth of the simulator's time.
 */
public final class PluginWithoutJar {
  private static final ContextSources UNCONNECTED =
      new ContextSources(
          new ConfiguredClusters(new TreeMap<>()),
          SdkCalls.NONE,
          Outbound.UNSET,
          Secrets.of(Map.of()));

  private PluginWithoutJar() {}

  public static <I extends Record> ActionHandler<?, ?> handler(
      DeclaredAction action, Change<I, ?> code, Class<I> input, PluginSettings settings) {
    PluginSecrets secrets =
        new PluginSecrets(action.plugin(), settings.secrets(), UNCONNECTED.secrets());
    return SdkHandlers.of(
        new SdkAction(
            new ActionCode(action, code, input), settings, secrets, UNCONNECTED, Runnable::run));
  }
}

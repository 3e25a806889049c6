package dev.tasuki.activities.plugin;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Sources of plug-ins, and a worker without targets for them. */
public final class CompiledPlugin {
  public static final ContextSources UNCONNECTED =
      new ContextSources(
          new ConfiguredClusters(new TreeMap<>()),
          SdkCalls.NONE,
          Outbound.UNSET,
          Secrets.of(Map.of()));

  private CompiledPlugin() {}

  /**
   * Returns the change {@code own.NAME} in lower case, whose output is the text that the body
   * returns.
   */
  public static String change(String name, String members, String body) {
    return """
    package example;
    import dev.tasuki.sdk.*;
    @Action(name = "own.%2$s", summary = "Does it.", risk = Risk.DISRUPTIVE)
    public class %1$s implements Change<%1$s.In, %1$s.Out> {
      public record In(String how) {}
      public record Out(String text) {}
      %3$s
      public Preview preview(In in, Context c) { return Preview.of("Does it.").fact("count", 3); }
      public Out apply(In in, Context c) throws Exception { return new Out(text(in.how(), c)); }
      private String text(String how, Context c) throws Exception { %4$s }
    }
    """
        .formatted(name, name.toLowerCase(Locale.ROOT), members, body);
  }

  public static HandlerList handlers(LoadedPlugins plugins, ActionHandler<?, ?>... others) {
    return new HandlerList(List.of(others), Set.of())
        .withPlugins(plugins.handlers(UNCONNECTED), plugins::whyUnusable);
  }
}

package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.plugin.ContextSources;
import dev.tasuki.activities.plugin.SdkHandlers;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The handlers of the shipped actions that are written against the SDK, as a plug-in's are. */
public final class BundledHandlers {

  private BundledHandlers() {}

  static List<ActionHandler<?, ?>> on(ContextSources sources) {
    ClassLoader loader = BundledHandlers.class.getClassLoader();
    return StandardCatalogue.get().all().stream()
        .flatMap(contract -> DeclaredAction.of(contract).stream())
        .<ActionHandler<?, ?>>map(action -> SdkHandlers.of(action, loader, sources))
        .toList();
  }

  /** The handlers where nothing but AWS is configured. */
  public static List<ActionHandler<?, ?>> on(AwsCalls aws) {
    return on(
        new ContextSources(
            new ConfiguredClusters(new TreeMap<>()), aws, Outbound.UNSET, Secrets.of(Map.of())));
  }
}

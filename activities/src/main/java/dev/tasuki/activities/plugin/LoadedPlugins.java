package dev.tasuki.activities.plugin;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The code of a configuration's plug-ins. An action that fails to load leaves the others usable.
 */
public final class LoadedPlugins implements AutoCloseable {
  private static final Duration LOADING = Duration.ofSeconds(30);

  private final OwnActions own;
  private final Map<Path, PluginClassLoader> loaders = new ConcurrentHashMap<>();
  private final Map<String, ActionCode> loaded = new ConcurrentHashMap<>();
  private final Map<String, Text> failures = new ConcurrentHashMap<>();

  private LoadedPlugins(OwnActions own) {
    this.own = own;
  }

  /** Loads and constructs every action, which runs the plug-ins' code. */
  public static LoadedPlugins load(OwnActions own) {
    return load(own, Path.of(System.getProperty("java.io.tmpdir")), LOADING);
  }

  static LoadedPlugins load(OwnActions own, Path temporary, Duration limit) {
    LoadedPlugins plugins = new LoadedPlugins(own);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (DeclaredAction action : own.all()) {
        if (action.origin() instanceof ActionOrigin.PluginJar jar) {
          threads.execute(() -> plugins.add(action, jar, temporary, limit));
        }
      }
    }
    return plugins;
  }

  private void add(
      DeclaredAction action, ActionOrigin.PluginJar jar, Path temporary, Duration limit) {
    // DriverManager looks for drivers only once, with the context class loader of its first caller.
    var _ = DriverManager.drivers();
    try {
      ClassLoader loader =
          loaders.computeIfAbsent(
              jar.file(), file -> PluginClassLoader.open(file, jar.digest(), temporary));
      loaded.put(
          action.name(),
          new ActionThreads(action.name(), loader, Thread::start)
              .call(limit, () -> ActionCode.load(action, jar.className(), loader), () -> {}));
    } catch (RunbookException e) {
      failures.put(
          action.name(), Text.of("plugin-code.not-loaded", action.name(), fileName(jar), e.text()));
    }
  }

  private static String fileName(ActionOrigin.PluginJar jar) {
    return OutsideText.line(jar.file().getFileName().toString(), 200);
  }

  /** Returns the handlers of the actions that were loaded. */
  public List<ActionHandler<?, ?>> handlers(ContextSources sources) {
    Map<String, PluginSecrets> secrets = new HashMap<>();
    List<ActionHandler<?, ?>> handlers = new ArrayList<>();
    for (ActionCode code : loaded.values()) {
      String plugin = code.action().plugin();
      PluginSettings settings = own.settings(plugin);
      handlers.add(
          SdkHandlers.of(
              new SdkAction(
                  code,
                  settings,
                  secrets.computeIfAbsent(
                      plugin,
                      _ -> new PluginSecrets(plugin, settings.secrets(), sources.secrets())),
                  sources)));
    }
    return handlers;
  }

  /** Returns why the code of an action with a valid contract was not loaded, by action. */
  public SortedMap<String, Text> failures() {
    return new TreeMap<>(failures);
  }

  /** Returns why an action that a jar or tasuki.yml declares has no handler. */
  public Optional<Text> whyUnusable(String action) {
    return Optional.ofNullable(failures.get(action))
        .or(() ->
            own.whyUnusable(action)
                .map(problem -> Text.of("plugin-code.unusable", action, problem.text())));
  }

  @Override
  public void close() {
    loaders.values().forEach(PluginClassLoader::close);
  }
}

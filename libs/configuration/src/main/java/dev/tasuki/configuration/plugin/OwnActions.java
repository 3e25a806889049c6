package dev.tasuki.configuration.plugin;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The actions that a team adds: those of its plug-ins, and its workflows. The jars are read once,
 * at first use, so that all parts of a process see the same contracts. A problem with one action
 * leaves the configuration valid and the other actions usable. Thread-safe.
 */
public final class OwnActions {
  public static final String KEY = "plugins";
  public static final OwnActions NONE =
      new OwnActions(Optional.empty(), Map.of(), List.of(), Place.ofFile("tasuki.yml"));

  static final String FOLDER = "folder";

  private final Optional<Path> folder;
  private final Map<String, Written> plugins;
  private final List<DeclaredAction> workflows;
  private final Place ofWorkflows;
  private @Nullable UsableActions usable;
  private Optional<FolderChanges> changes = Optional.empty();

  private record Written(PluginSettings settings, Place place) {}

  private OwnActions(
      Optional<Path> folder,
      Map<String, Written> plugins,
      List<DeclaredAction> workflows,
      Place ofWorkflows) {
    this.folder = folder;
    this.plugins = plugins;
    this.workflows = List.copyOf(workflows);
    this.ofWorkflows = ofWorkflows;
  }

  /** Reads the section {@code plugins} of the whole file, and opens no jar yet. */
  public static OwnActions read(Binder file, List<DeclaredAction> workflows) {
    return file.section(
        KEY,
        in -> {
          Optional<Path> folder = in.value(FOLDER, ValueForms::path);
          SortedMap<String, Written> plugins = new TreeMap<>();
          for (YamlNode.Entry entry : in.yaml().unread()) {
            // A single value is no plug-in's settings, and is reported as an unknown key.
            if (entry.value() instanceof YamlNode.Scalar) {
              continue;
            }
            in.optional(entry.name(), PluginSettings::read)
                .ifPresent(settings ->
                    plugins.put(entry.name(), new Written(settings, entry.key().place())));
          }
          return new OwnActions(folder, plugins, workflows, file.yaml().keyPlace("workflows"));
        });
  }

  /** Returns the same settings and workflows with the jars of another folder. */
  public OwnActions withFolder(Path other) {
    return new OwnActions(Optional.of(other), plugins, workflows, ofWorkflows);
  }

  public Optional<Path> folder() {
    return folder;
  }

  /** The settings of the plug-in whose actions have this first part in their names. */
  public PluginSettings settings(String plugin) {
    return Optional.ofNullable(plugins.get(plugin))
        .map(Written::settings)
        .orElse(PluginSettings.NONE);
  }

  /** The actions that runbooks may call, by name. */
  public List<DeclaredAction> all() {
    return usable().all();
  }

  /** What is wrong with the folder, its jars, the names and the undos. */
  public List<Problem> problems() {
    return usable().refused(folder).problems();
  }

  /** Returns why an action that a jar or tasuki.yml declares is not among {@link #all}. */
  public Optional<Problem> whyUnusable(String action) {
    return Optional.ofNullable(usable().refused(folder).byAction().get(action));
  }

  /** Returns the catalogue with these actions added. */
  public Catalogue declaredIn(Catalogue catalogue) {
    Catalogue extended = catalogue.withRefused(usable().refused(folder));
    for (DeclaredAction action : all()) {
      extended = extended.with(action.contract());
    }
    return extended;
  }

  /** Whether a restart would find other jars than those that were read. */
  public synchronized boolean folderHasChanged() {
    return changes.filter(FolderChanges::hasChanged).isPresent();
  }

  private synchronized UsableActions usable() {
    if (usable == null) {
      changes = folder.map(FolderChanges::new);
      PluginFolder jars = changes.map(FolderChanges::first).orElseGet(PluginFolder::new);
      List<Problem> absent = new ArrayList<>();
      plugins.forEach(
          (name, written) -> jars.absence(name, written.place()).ifPresent(absent::add));
      usable = new UsableActions(jars, absent, workflows, ofWorkflows);
    }
    return usable;
  }
}

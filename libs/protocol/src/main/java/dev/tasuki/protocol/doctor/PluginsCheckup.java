package dev.tasuki.protocol.doctor;

import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Whether the plug-ins can be used here. No problem of theirs keeps a process from working. */
public final class PluginsCheckup implements Checkup {
  private final TasukiConfiguration configuration;
  private final OwnActions own;
  private final Optional<Secrets> secrets;
  private final Supplier<SortedMap<String, Text>> loadFailures;
  private final Locale language;

  private PluginsCheckup(
      TasukiConfiguration configuration,
      Optional<Secrets> secrets,
      Supplier<SortedMap<String, Text>> loadFailures,
      Locale language) {
    this.configuration = configuration;
    this.own = configuration.ownActions();
    this.secrets = secrets;
    this.loadFailures = loadFailures;
    this.language = language;
  }

  /** A starter needs neither the code nor the secrets. */
  public static PluginsCheckup ofStarter(TasukiConfiguration configuration, Locale language) {
    return new PluginsCheckup(configuration, Optional.empty(), TreeMap::new, language);
  }

  /** Also checks the secrets, and reports the actions whose code could not be loaded. */
  public static PluginsCheckup ofWorker(
      TasukiConfiguration configuration,
      Secrets secrets,
      Supplier<SortedMap<String, Text>> loadFailures,
      Locale language) {
    return new PluginsCheckup(configuration, Optional.of(secrets), loadFailures, language);
  }

  @Override
  public String part() {
    return OwnActions.KEY;
  }

  @Override
  public List<Diagnosis> look() {
    List<Diagnosis> found = new ArrayList<>(jars());
    own.problems().stream().map(this::diagnosis).forEach(found::add);
    if (own.folderHasChanged()) {
      found.add(
          degraded(
              part(), Text.of("checkup.plugins.changed"), Text.of("checkup.plugins.changed.fix")));
    }
    failures().values().forEach(found::addAll);
    return found;
  }

  /** Returns the plug-ins whose code or secrets this worker cannot load. */
  public Set<String> failing() {
    return failures().keySet();
  }

  private List<Diagnosis> jars() {
    SortedMap<String, List<String>> actions = new TreeMap<>();
    for (DeclaredAction action : own.all()) {
      if (action.origin() instanceof ActionOrigin.PluginJar jar) {
        String file = ContractFile.shown(String.valueOf(jar.file().getFileName()));
        actions
            .computeIfAbsent(file + " (" + jar.digest() + ")", _ -> new ArrayList<>())
            .add(action.name());
      }
    }
    if (actions.isEmpty()) {
      return own.folder().filter(_ -> own.problems().isEmpty()).stream()
          .map(folder ->
              Diagnosis.leftOut(part(), Text.of("checkup.plugins.none", folder).in(language)))
          .toList();
    }
    return actions.entrySet().stream()
        .map(jar ->
            Diagnosis.good(
                part(),
                Text.of("checkup.plugins.jar", jar.getKey(), String.join(", ", jar.getValue()))
                    .in(language)))
        .toList();
  }

  private SortedMap<String, List<Diagnosis>> failures() {
    SortedMap<String, Text> notLoaded = loadFailures.get();
    SortedMap<String, List<Diagnosis>> byPlugin = new TreeMap<>();
    for (DeclaredAction action : own.all()) {
      List<Diagnosis> found = byPlugin.computeIfAbsent(action.plugin(), this::missingSecrets);
      Text why = notLoaded.get(action.name());
      if (why != null) {
        found.add(
            degraded(part() + "." + action.plugin(), why, Text.of("checkup.plugins.code.fix")));
      }
    }
    byPlugin.values().removeIf(List::isEmpty);
    return byPlugin;
  }

  private List<Diagnosis> missingSecrets(String plugin) {
    List<Diagnosis> found = new ArrayList<>();
    PluginSettings settings = own.settings(plugin);
    if (secrets.isEmpty() || !runsHere(settings)) {
      return found;
    }
    settings
        .secrets()
        .forEach((name, reference) -> {
          try {
            var _ = secrets.get().find(reference);
          } catch (RunbookException e) {
            found.add(
                degraded(
                    part() + "." + plugin + ".secrets." + name,
                    e.text(),
                    Text.of("checkup.plugins.secret.fix")));
          }
        });
    return found;
  }

  /** A worker needs credentials only for the targets of its own pools. */
  private boolean runsHere(PluginSettings settings) {
    TargetLookup lookup = new TargetLookup(configuration);
    return settings.targets().isEmpty()
        || Stream.concat(
                configuration.clusters().keySet().stream(),
                configuration.accounts().keySet().stream())
            .flatMap(name -> lookup.find(name).stream())
            .filter(settings::serves)
            .anyMatch(target ->
                configuration.worker().pools().contains(target.pool().orElse(Pools.DEFAULT)));
  }

  private Diagnosis diagnosis(Problem problem) {
    Place place = problem.place();
    String file = place.line() == 0 ? place.file() : place.file() + ":" + place.line();
    return new Diagnosis(
        part(),
        Diagnosis.Condition.DEGRADED,
        file + ": " + problem.text().in(language),
        problem.hintText().map(hint -> hint.in(language)));
  }

  private Diagnosis degraded(String part, Text problem, Text fix) {
    return Diagnosis.degraded(part, problem.in(language), fix.in(language));
  }
}

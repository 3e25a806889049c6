package dev.tasuki.starter.run;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.AllowAdvice;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.ring.OrganizationUnits;
import dev.tasuki.starter.ring.RingRunbook;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The configured clusters and accounts as targets of runs. */
public final class ConfiguredTargets {
  private final TasukiConfiguration configuration;
  private final TargetLookup lookup;
  private final OrganizationUnits units;

  public ConfiguredTargets(TasukiConfiguration configuration) {
    this(configuration, OrganizationUnits.NONE);
  }

  public ConfiguredTargets(TasukiConfiguration configuration, OrganizationUnits units) {
    this.units = units;
    this.configuration = configuration;
    this.lookup = new TargetLookup(configuration);
  }

  /**
   * The target of a run of the given runbook.
   *
   * @param name may be absent where the runbook takes none, or only one is configured
   * @throws RunbookException {@code PARAMETER_INVALID} when it is missing, unknown, or too much
   */
  public Target choose(RunbookDefinition runbook, Optional<String> name) {
    return switch (runbook.target()) {
      case CLUSTER ->
          lookup.of(configured(configuration.clusters(), Text.of("target.kind-cluster"), name));
      case ACCOUNT ->
          lookup.of(configured(configuration.accounts(), Text.of("target.kind-account"), name));
      case NONE -> none(runbook, name);
    };
  }

  /**
   * The runbook over the ring that a start names as its target; empty if that is no ring, or the
   * runbook takes no target.
   *
   * @throws RunbookException {@code PARAMETER_INVALID}
   */
  public Optional<RingRunbook> overRing(StartableRunbook runbook, StartRequest request, Mode mode) {
    return request
        .target()
        .filter(_ -> runbook.definition().target() != TargetKind.NONE)
        .map(name -> configuration.rings().get(name))
        .map(ring ->
            new RingRunbook(
                runbook, ring, lookup::find, request.parameters(), mode, configuration, units));
  }

  /** See {@link StartRules#checkStart}. */
  public void checkStart(PinnedRunbook runbook, Target target, Mode mode) {
    new StartRules(configuration).checkStart(runbook, target, mode);
  }

  /**
   * Where a fix could run: on the diagnosed target, or on any that the responder chooses if its
   * runbook needs another kind.
   *
   * @throws RunbookException {@code PARAMETER_INVALID} if there is no such target
   */
  List<Target> forFix(RunbookDefinition runbook, Target diagnosed) {
    List<Target> fitting =
        all().stream().filter(it -> it.kind().equals(runbook.target().word())).toList();
    if (fitting.isEmpty()) {
      return List.of(choose(runbook, Optional.empty()));
    }
    return diagnosed.kind().equals(runbook.target().word())
        ? List.of(choose(runbook, Optional.of(diagnosed.name())))
        : fitting;
  }

  /**
   * Why a runbook can make none of its changes on a cluster. Only {@code tasuki server} can know:
   * elsewhere, a worker may have credentials that the starter's file lacks.
   */
  Optional<Text> whyReadOnly(StartableRunbook runbook, Target target) {
    ClusterSettings cluster = configuration.clusters().get(target.name());
    if (cluster == null
        || cluster.change().isPresent()
        || configuration.temporal().database().isEmpty()) {
      return Optional.empty();
    }
    List<ContractFacts> changes =
        runbook.source().map(CheckedRunbook::calls).orElse(List.of()).stream()
            .filter(it -> it.risk().changes())
            .toList();
    if (changes.isEmpty() || !changes.stream().allMatch(ConfiguredTargets::changesTheCluster)) {
      return Optional.empty();
    }
    UnaryOperator<Text> sentence = how -> Text.of("policy.read-only", target.name(), how);
    return new AllowAdvice(configuration)
        .of(List.of(cluster.owner()), runbook.definition().id(), target.name(), sentence)
        .or(() -> Optional.of(sentence.apply(Text.of("policy.read-only.hint", target.name()))));
  }

  private static boolean changesTheCluster(ContractFacts change) {
    if (!change.own()) {
      return change.action().startsWith("kubernetes.");
    }
    List<Permission.Rbac> rules = ClusterRoles.of(List.of(change)).change();
    return !ClusterRoles.split(rules).change().isEmpty();
  }

  /** A cluster or account by its name, as a step may name it; a cluster where both have it. */
  public Optional<Target> named(String name) {
    return lookup.find(name);
  }

  /**
   * What a start may name as its target, each with the targets that it stands for. A ring that only
   * AWS can list stands for itself, in production.
   */
  SequencedMap<String, List<Target>> nameable(TargetKind kind) {
    SequencedMap<String, List<Target>> places = new LinkedHashMap<>();
    if (kind == TargetKind.NONE) {
      places.put(Target.none().name(), List.of(Target.none()));
      return places;
    }
    List<Target> fitting = all().stream().filter(it -> it.kind().equals(kind.word())).toList();
    fitting.forEach(target -> places.put(target.name(), List.of(target)));
    configuration
        .rings()
        .forEach((name, ring) -> {
          List<Target> members =
              fitting.stream()
                  .filter(it ->
                      ring.waves().stream().anyMatch(wave -> wave.targets().contains(it.name())))
                  .toList();
          if (!members.isEmpty()) {
            places.put(name, members);
          } else if (!ring.organization().isEmpty()) {
            places.put(
                name, List.of(new Target(name, "ring", "", "", Target.none().environment(), "")));
          }
        });
    return places;
  }

  public boolean isRing(Optional<String> name) {
    return name.isPresent() && configuration.rings().containsKey(name.get());
  }

  public List<Target> all() {
    return lookup.all();
  }

  /** The names of all of them, for users. */
  public Text names() {
    SortedSet<String> all = new TreeSet<>(configuration.clusters().keySet());
    all.addAll(configuration.accounts().keySet());
    return all.isEmpty()
        ? Text.of("target.none-configured")
        : Text.literal(ShortText.of(String.join(", ", all), 300));
  }

  private static Target none(RunbookDefinition runbook, Optional<String> name) {
    if (name.isPresent()) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("target.not-taken", runbook.id(), Bounded.line(name.get(), 100)));
    }
    return Target.none();
  }

  private static <T> T configured(SortedMap<String, T> all, Text kind, Optional<String> name) {
    if (name.isEmpty()) {
      return only(all.values())
          .orElseThrow(() ->
              new RunbookException(
                  RunbookError.PARAMETER_INVALID, Text.of("target.not-named", kind, names(all))));
    }
    T found = all.get(name.get());
    if (found == null) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("target.not-configured", kind, Bounded.line(name.get(), 100), names(all)));
    }
    return found;
  }

  private static <T> Optional<T> only(Collection<T> all) {
    return all.size() == 1 ? Optional.of(all.iterator().next()) : Optional.empty();
  }

  private static Text names(SortedMap<String, ?> all) {
    return all.isEmpty()
        ? Text.of("target.none-configured")
        : Text.literal(ShortText.of(String.join(", ", all.keySet()), 300));
  }
}

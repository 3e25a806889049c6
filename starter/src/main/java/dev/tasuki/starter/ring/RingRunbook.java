package dev.tasuki.starter.ring;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.ChildVariant;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.ring.RingSteps.Child;
import dev.tasuki.starter.ring.RingSteps.Wave;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.yaml.PackedFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One runbook over a ring, made for one start. It keeps the runbook's id, so that every rule under
 * {@code policy.may} that names the runbook holds for it and for each child.
 */
public final class RingRunbook implements StartableRunbook {
  static final String PRODUCTION = "production";
  private static final int MOST_TARGETS = 100;

  /**
   * The maximum total length of the names in an approval request. Slack shows 600 characters, and
   * every name must be visible.
   */
  private static final int LONGEST_NAMES = 400;

  private final StartableRunbook each;
  private final String ring;
  private final List<Child> children;
  private final PinnedRunbook pinned;

  /**
   * Checks the parameters of every target.
   *
   * @param given {@code NAME} is for all targets, {@code TARGET.NAME} for one
   * @throws RunbookException {@code PARAMETER_INVALID}
   */
  public RingRunbook(
      StartableRunbook each,
      Ring ring,
      Function<String, Optional<Target>> targets,
      SortedMap<String, Object> given,
      Mode mode,
      TasukiConfiguration configuration,
      OrganizationUnits organization) {
    this.each = each;
    this.ring = ring.name();
    RunbookDefinition runbook = each.definition();
    String kind = runbook.target() == TargetKind.CLUSTER ? "cluster" : "account";
    List<Wave> waves = new ArrayList<>();
    Locale language = configuration.language();
    RingUnits units = new RingUnits(ring, configuration, organization, language);
    for (Ring.Wave wave : units.waves()) {
      List<Child> fitting =
          wave.targets().stream()
              .flatMap(name -> targets.apply(name).stream())
              .filter(target -> target.kind().equals(kind))
              .map(target -> child(each, target, given))
              .toList();
      waves.addAll(shownWhole(fitting, wave, units.note(wave)));
    }
    this.children = waves.stream().flatMap(wave -> wave.children().stream()).toList();
    if (children.isEmpty() || children.size() > MOST_TARGETS) {
      throw invalid(Text.of("ring.wrong-size", ring.name(), children.size(), kind, MOST_TARGETS));
    }
    for (String name : given.keySet()) {
      if (name.contains(".")
          && children.stream().noneMatch(one -> name.startsWith(one.target().name() + "."))) {
        throw invalid(
            Text.of("ring.parameter-without-target", Bounded.line(name, 100), ring.name()));
      }
    }
    Optional<RingWatch> watch =
        mode == Mode.EXECUTE && ring.watch()
            ? Optional.of(new RingWatch(ring, configuration.systems(), language))
            : Optional.empty();
    RunbookDefinition definition =
        new RunbookDefinition(
            runbook.id(),
            Text.of("ring.title", runbook.title()).in(language),
            runbook.category(),
            runbook.owner(),
            runbook.summary(),
            TargetKind.NONE,
            runbook.maxDuration(),
            List.of(),
            List.of(),
            Cover.NONE,
            new TreeMap<>(),
            List.of(
                new Phase(
                    PhaseName.STEPS,
                    new RingSteps(runbook.id(), mode == Mode.DIAGNOSE, watch, units, language)
                        .of(waves))));
    PinnedRunbook inner = each.pin();
    SortedMap<String, RunbookDefinition> runbooks = new TreeMap<>(inner.runbooks());
    runbooks.put(runbook.id(), inner.definition());
    SortedMap<String, ActionFacts> actions = new TreeMap<>(inner.actions());
    watch.ifPresent(reads -> actions.putAll(reads.facts()));
    actions.putAll(units.facts());
    this.pinned =
        new PinnedRunbook(
            definition, inner.guards(), runbooks, actions, List.of(), childVariants());
  }

  /** The variants of the runbook and its children for each target; empty if none has settings. */
  private List<ChildVariant> childVariants() {
    List<ChildVariant> all =
        Stream.concat(
                targets().stream()
                    .map(each::on)
                    .map(one -> ChildVariant.of(one.scope(), one.pin())),
                targets().stream().flatMap(target -> each.on(target).pin().variants().stream()))
            .distinct()
            .toList();
    return all.stream().allMatch(one -> one.settings().isEmpty()) ? List.of() : all;
  }

  private static Child child(
      StartableRunbook each, Target target, SortedMap<String, Object> given) {
    String own = target.name() + ".";
    SortedMap<String, Object> values = each.renamed(given);
    values.keySet().removeIf(name -> name.contains("."));
    SortedMap<String, Object> ofTarget = new TreeMap<>();
    given.forEach((name, value) -> {
      if (name.startsWith(own)) {
        ofTarget.put(name.substring(own.length()), value);
      }
    });
    values.putAll(each.renamed(ofTarget));
    try {
      return new Child(target, each.on(target).parameters(values));
    } catch (RunbookException e) {
      throw new RunbookException(
          e.error(), Text.of("ring.for-target", target.name(), CauseText.message(e)), e);
    }
  }

  /**
   * A wave with more names than an approval request shows becomes several; one with none is left
   * out.
   */
  private static List<Wave> shownWhole(List<Child> all, Ring.Wave wave, String note) {
    List<Wave> waves = new ArrayList<>();
    int from = 0;
    int length = 0;
    for (int i = 0; i < all.size(); i++) {
      int name = all.get(i).target().name().length() + ", ".length();
      if (i > from && length + name + note.length() > LONGEST_NAMES) {
        waves.add(new Wave(all.subList(from, i), wave.atMost(), Optional.empty(), i - from, note));
        from = i;
        length = 0;
      }
      length += name;
    }
    if (!all.isEmpty()) {
      waves.add(
          new Wave(all.subList(from, all.size()), wave.atMost(), wave.soak(), all.size(), note));
    }
    return waves;
  }

  private static RunbookException invalid(Text message) {
    return new RunbookException(RunbookError.PARAMETER_INVALID, message);
  }

  /** The runbook that runs on each target. */
  public StartableRunbook each() {
    return each;
  }

  public List<Target> targets() {
    return children.stream().map(Child::target).toList();
  }

  /** The ring as the run's target: in production, unless all of it is in one other environment. */
  public Target target() {
    List<String> environments = targets().stream().map(Target::environment).distinct().toList();
    String environment = environments.size() == 1 ? environments.getFirst() : PRODUCTION;
    return new Target(ring, "ring", "", "", environment, "");
  }

  @Override
  public RunbookDefinition definition() {
    return pinned.definition();
  }

  @Override
  public PinnedRunbook pin() {
    return pinned;
  }

  @Override
  public Optional<String> origin() {
    return each.origin();
  }

  @Override
  public Map<String, PackedFolder> folders() {
    return each.folders();
  }

  @Override
  public String risk() {
    return each.risk();
  }

  /** Those that it was made with: a value that differs between targets as {@code TARGET.NAME}. */
  @Override
  public SortedMap<String, Object> parameters(SortedMap<String, Object> given) {
    SortedMap<String, Object> shown = new TreeMap<>();
    for (Child child : children) {
      child
          .parameters()
          .forEach((name, value) -> {
            boolean same =
                children.stream().allMatch(other -> value.equals(other.parameters().get(name)));
            shown.put(same ? name : child.target().name() + "." + name, value);
          });
    }
    return shown;
  }

  @Override
  public TriggerMatcher.Found match(
      String source, SortedMap<String, Object> alert, boolean otherwise) {
    return new TriggerMatcher.Found(List.of(), List.of());
  }
}

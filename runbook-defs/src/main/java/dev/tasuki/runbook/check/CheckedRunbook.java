package dev.tasuki.runbook.check;

import com.google.common.base.Suppliers;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.runbook.link.Translations;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.Limit;
import dev.tasuki.runbook.parse.Limits;
import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.SourceText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A runbook without errors, with all that it needs of other files. */
public final class CheckedRunbook {
  private final SourceText source;
  private final Linked linked;
  private final Translations translations;
  private final Limits limits;
  private final Catalogue catalogue;
  private final Supplier<RunbookDefinition> definition;
  private final SettingScope scope;
  private final List<AppliedSetting> settings;

  /** Maps a runbook id to its variants. No runbook has variants if tasuki.yml has no settings. */
  private final Function<String, List<CheckedRunbook>> variants;

  CheckedRunbook(
      SourceText source,
      Linked linked,
      Translations translations,
      Limits limits,
      Catalogue catalogue) {
    this.limits = limits;
    this.source = source;
    this.linked = linked;
    this.translations = translations;
    this.catalogue = catalogue;
    this.definition =
        Suppliers.memoize(() -> translations.shown(linked.parsed().definition(), Optional.empty()));
    this.scope = SettingScope.ALL;
    this.settings = List.of();
    this.variants = _ -> List.of();
  }

  private CheckedRunbook(
      CheckedRunbook same,
      SettingScope scope,
      List<AppliedSetting> settings,
      Function<String, List<CheckedRunbook>> variants) {
    this.source = same.source;
    this.linked = same.linked;
    this.translations = same.translations;
    this.limits = same.limits;
    this.catalogue = same.catalogue;
    this.definition = same.definition;
    this.scope = scope;
    this.settings = List.copyOf(settings);
    this.variants = variants;
  }

  /** This one as the variant for some targets, which it was checked with these settings for. */
  public CheckedRunbook customised(SettingScope targets, List<AppliedSetting> applied) {
    return new CheckedRunbook(this, targets, applied, variants);
  }

  /** This one in a library that gives the variants of each runbook by its id. */
  public CheckedRunbook among(Function<String, List<CheckedRunbook>> library) {
    return new CheckedRunbook(this, scope, settings, library);
  }

  /** The targets that this variant is for, unless a narrower one is. */
  public SettingScope scope() {
    return scope;
  }

  public List<AppliedSetting> settings() {
    return settings;
  }

  /** All variants of this runbook, the one for all targets first. They have the same steps. */
  public List<CheckedRunbook> variants() {
    List<CheckedRunbook> all = variantsOf(linked.asUse().id());
    return all.isEmpty() ? List.of(this) : all;
  }

  /** The variant that runs on this target. */
  public CheckedRunbook on(Target target) {
    return SettingScope.around(definition().target(), target).stream()
        .flatMap(wanted -> variants().stream().filter(one -> one.scope.equals(wanted)))
        .findFirst()
        .orElse(this);
  }

  /**
   * One of its parameters, for a form that is filled in before the target is chosen. A default that
   * depends on the target is left out: sent as a value, it would replace the target's own.
   */
  public Parameter onAnyTarget(Parameter parameter) {
    long defaults =
        variants().stream()
            .flatMap(variant -> variant.definition().parameters().stream())
            .filter(same -> same.name().equals(parameter.name()))
            .map(Parameter::defaultValue)
            .distinct()
            .count();
    return defaults == 1 ? parameter : parameter.asOptional();
  }

  /** The actions that it was checked against. */
  public Catalogue catalogue() {
    return catalogue;
  }

  /** The file it was read from. */
  public SourceText source() {
    return source;
  }

  /** With all blocks, and the Japanese of {@code translated(…)}, copied in. */
  public RunbookDefinition definition() {
    return definition.get();
  }

  /**
   * The same, with the texts that users read in another language.
   *
   * @param language two letters, such as {@code ja}; what has no translation stays as it is
   */
  public RunbookDefinition definition(String language) {
    return translations.shown(linked.parsed().definition(), Optional.of(language));
  }

  /**
   * As it enters a run: with the guards and children that it, or a child of it, uses, and the facts
   * of every action that any of them, or an inverse, may call.
   */
  public PinnedRunbook pin() {
    return new RunbookClosure(this, catalogue, Optional.empty()).pin();
  }

  /** The blocks, guards and children that it runs, without what the children run. */
  public SortedSet<Linked.Use> uses() {
    SortedSet<Linked.Use> uses = new TreeSet<>(linked.uses());
    linked.guards().values().stream()
        .filter(
            guard -> linked.uses().contains(new Linked.Use(guard.kind(), guard.definition().id())))
        .flatMap(guard -> Outline.of(guard.asGuard()).placedSteps().stream())
        .forEach(placed -> {
          if (placed.step() instanceof Step.Block block) {
            uses.add(new Linked.Use(FileKind.BLOCK, block.block()));
          }
        });
    return uses;
  }

  /** The limits that it reads, with those of its blocks and guards; by name. */
  public List<Limit> limits() {
    return Stream.concat(
            Stream.of(linked.asUse()),
            uses().stream().filter(use -> use.kind() != FileKind.RUNBOOK))
        .flatMap(use -> limits.of(use.id()).stream())
        .distinct()
        .sorted(Comparator.comparing(Limit::name))
        .toList();
  }

  /** What the contracts say of every call that it, a guard, a child or an inverse may make. */
  public List<ContractFacts> calls() {
    return new RunbookClosure(this, catalogue, Optional.empty()).calls();
  }

  /**
   * As {@link #pin()}, with the texts that users read in another language. It does the same and has
   * another digest.
   *
   * @param language two letters, such as {@code ja}; what has no translation stays as it is
   */
  public PinnedRunbook pin(String language) {
    return new RunbookClosure(this, catalogue, Optional.of(language)).pin();
  }

  List<CheckedRunbook> variantsOf(String id) {
    return variants.apply(id);
  }

  boolean usesGuard(String id) {
    return linked.uses().contains(new Linked.Use(FileKind.GUARD, id));
  }

  Optional<GuardDefinition> guard(String id, Optional<String> language) {
    return Optional.ofNullable(linked.guards().get(id))
        .map(guard -> translations.words().in(guard.asGuard()))
        .map(guard -> language.map(into -> translations.into(into).of(guard)).orElse(guard));
  }

  Optional<RunbookDefinition> child(String id, Optional<String> language) {
    return Optional.ofNullable(linked.runbooks().get(id))
        .map(child -> translations.shown(child.definition(), language));
  }
}

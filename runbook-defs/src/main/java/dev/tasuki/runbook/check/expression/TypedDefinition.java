package dev.tasuki.runbook.check.expression;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.DeclaredNames;
import dev.tasuki.runbook.check.NamedFiles;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.type.ValueType;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A definition with what the catalogue and other files say about it: types and risks, without
 * positions.
 */
public final class TypedDefinition {
  private final Outline outline;
  private final DeclaredNames names;
  private final List<Parameter> parameters;
  private final SortedMap<String, Expression> outputs;
  private final SortedSet<String> broken;
  private final Catalogue catalogue;
  private final NamedFiles others;
  private final StepScopes scopes;
  private final CloserTypes closerTypes;
  private final IdentityHashMap<Step, Optional<ContractFacts>> facts = new IdentityHashMap<>();

  /**
   * The output types of child runbooks, by id. An entry has no fields while it is being computed.
   */
  private final Map<String, SortedMap<String, ValueType>> children;

  private boolean learned;

  private TypedDefinition(
      Outline outline,
      List<Parameter> parameters,
      SortedMap<String, Expression> outputs,
      SortedSet<String> broken,
      Catalogue catalogue,
      NamedFiles others,
      Map<String, SortedMap<String, ValueType>> children) {
    this.outline = outline;
    this.names = new DeclaredNames(outline);
    this.parameters = parameters;
    this.outputs = outputs;
    this.broken = broken;
    this.catalogue = catalogue;
    this.others = others;
    this.children = children;
    this.scopes = new StepScopes(this);
    this.closerTypes = new CloserTypes(this);
  }

  public static TypedDefinition of(
      RunbookDefinition definition,
      SortedSet<String> broken,
      Catalogue catalogue,
      NamedFiles others) {
    return of(definition, broken, catalogue, others, new TreeMap<>());
  }

  private static TypedDefinition of(
      RunbookDefinition definition,
      SortedSet<String> broken,
      Catalogue catalogue,
      NamedFiles others,
      Map<String, SortedMap<String, ValueType>> children) {
    return new TypedDefinition(
        Outline.of(definition),
        definition.parameters(),
        definition.outputs(),
        broken,
        catalogue,
        others,
        children);
  }

  public Outline outline() {
    return outline;
  }

  public DeclaredNames names() {
    return names;
  }

  public SortedMap<String, Expression> outputs() {
    return outputs;
  }

  /** Names of steps and parameters that could not be read. */
  public SortedSet<String> broken() {
    return broken;
  }

  public Catalogue catalogue() {
    return catalogue;
  }

  public NamedFiles others() {
    return others;
  }

  /** Compiles expressions when it is first called: who needs only risks does not pay for it. */
  public StepScopes scopes() {
    if (!learned) {
      learned = true;
      // In the order of the file, so that no type has to be found through a long chain of others.
      outline.placedSteps().forEach(scopes.outputs()::learn);
    }
    return scopes;
  }

  /** Types for rules that warn. */
  CloserTypes closerTypes() {
    return closerTypes;
  }

  /** The parameters that a frame sees; empty for the file's own. */
  public List<Parameter> parameters(Optional<PlacedStep> frame) {
    return frame.isPresent() && frame.get().step() instanceof Step.Block block
        ? block.parameters()
        : parameters;
  }

  /** What the catalogue says of this step; empty if it does not know it as it is written. */
  public Optional<ContractFacts> facts(Step.Action action) {
    return facts.computeIfAbsent(action, step -> facts(action.action(), action.with()));
  }

  public Optional<ContractFacts> facts(String action, SortedMap<String, Object> with) {
    Optional<Choice> choice = catalogue.find(action).map(contract -> contract.choose(with));
    return choice.isPresent() && choice.get() instanceof ContractFacts found
        ? Optional.of(found)
        : Optional.empty();
  }

  /**
   * The higher of the catalogue's risk and the step's declared risk; empty unless the step is a
   * known action.
   */
  public Optional<Risk> risk(Step step) {
    if (!(step instanceof Step.Action action)) {
      return Optional.empty();
    }
    Optional<Risk> own = action.risk();
    return facts(action)
        .map(ContractFacts::risk)
        .map(risk -> own.filter(raised -> raised.atLeast(risk)).orElse(risk));
  }

  public boolean risks(Step step, Risk least) {
    return risk(step).filter(risk -> risk.atLeast(least)).isPresent();
  }

  /**
   * Whether the step itself changes something; what stands inside it does not count, and a read
   * stays one whatever it risks.
   */
  public boolean changes(Step step) {
    return step instanceof Step.Action action
        && facts(action).map(ContractFacts::risk).filter(Risk::changes).isPresent();
  }

  /** Whether the step itself changes something that stays, other than by a connection test. */
  public boolean lasts(Step step) {
    return step instanceof Step.Action action
        && !ConnectionTests.is(step)
        && facts(action).map(ContractFacts::risk).filter(Risk::lasts).isPresent();
  }

  /** Whether a child that this step runs may change something that stays. */
  public boolean childChanges(Step.Run run) {
    return run.mode().filter(mode -> mode != ChildMode.EXECUTE).isEmpty()
        && others
            .runbook(run.runbook().text())
            .map(child -> Outline.of(child).placedSteps())
            .filter(placedSteps -> placedSteps.stream().anyMatch(placed -> lasts(placed.step())))
            .isPresent();
  }

  /** The types of a child's outputs; anything, where two runbooks run each other. */
  public SortedMap<String, ValueType> childOutputs(RunbookDefinition child) {
    SortedMap<String, ValueType> types = children.get(child.id());
    if (types != null) {
      return types;
    }
    SortedMap<String, ValueType> unknown = new TreeMap<>();
    child.outputs().keySet().forEach(name -> unknown.put(name, new ValueType.Dyn()));
    children.put(child.id(), unknown);
    SortedMap<String, ValueType> found = new TreeMap<>();
    TypedDefinition program = of(child, Collections.emptySortedSet(), catalogue, others, children);
    program
        .scopes()
        .outputs()
        .whole(child.outputs())
        .fields()
        .forEach(field -> found.put(field.name(), field.type()));
    children.put(child.id(), found);
    return found;
  }
}

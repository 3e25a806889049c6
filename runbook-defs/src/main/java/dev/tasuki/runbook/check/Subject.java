package dev.tasuki.runbook.check;

import com.google.common.base.Suppliers;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runbook.check.expression.AnswersRead;
import dev.tasuki.runbook.check.expression.StepScopes;
import dev.tasuki.runbook.check.expression.TypedDefinition;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.Sources;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The runbook that is checked, with all that rules need to know about it. */
public final class Subject {
  private final Linked linked;
  private final ParsedRunbook parsed;
  private final TypedDefinition program;
  private final Problems problems;
  private final Supplier<OpenBlocks> open;
  private final Supplier<List<PlacedStep>> written;
  private final AnswersRead answersRead = new AnswersRead();
  private @Nullable Vocabulary words;

  Subject(Linked linked, Catalogue catalogue, Problems problems) {
    this.linked = linked;
    this.parsed = linked.parsed();
    this.program =
        TypedDefinition.of(parsed.definition(), parsed.broken(), catalogue, NamedFiles.of(linked));
    this.problems = problems;
    // These read the contract of every action, which the check of a shipped runbook's approvers
    // does not need.
    this.open = Suppliers.memoize(() -> new OpenBlocks(program, parsed.sources()));
    this.written =
        Suppliers.memoize(() ->
            outline().placedSteps().stream()
                .filter(placed -> Outline.block(placed).filter(block -> !isOpen(block)).isEmpty())
                .toList());
  }

  public TypedDefinition program() {
    return program;
  }

  /** Whether it is a runbook, a block or a guard. */
  public FileKind kind() {
    return linked.kind();
  }

  public RunbookDefinition definition() {
    return parsed.definition();
  }

  public Sources sources() {
    return parsed.sources();
  }

  public Catalogue catalogue() {
    return program.catalogue();
  }

  /** The description of an input, or its type if the action gives no description. */
  public Text description(String action, ContractSchema.Input input) {
    if (input.description().isEmpty()) {
      return Text.literal(input.type().word());
    }
    return catalogue()
        .find(action)
        .map(contract -> DeclaredAction.text(contract, input.description()))
        .orElseGet(() -> Text.ofContract(input.description()));
  }

  public Outline outline() {
    return program.outline();
  }

  public StepScopes scopes() {
    return program.scopes();
  }

  /** Steps of the body; not those inside an {@code undo} or {@code finally}. */
  public List<PlacedStep> body() {
    return outline().placedSteps().stream().filter(placed -> !placed.unwinding()).toList();
  }

  /**
   * Steps that are written in this file, and those of blocks that are only whole with the constants
   * of a caller; the other blocks have a check of their own.
   */
  public List<PlacedStep> written() {
    return written.get();
  }

  /** Whether the values that this file gives a block say what some action in it does. */
  public boolean isOpen(PlacedStep block) {
    return open.get().has(block);
  }

  /** The step outputs that expressions read; complete only after all expressions are checked. */
  public AnswersRead answersRead() {
    return answersRead;
  }

  /** Which words a value can be. */
  public Vocabulary words() {
    if (words == null) {
      words = new Vocabulary(program);
    }
    return words;
  }

  /** The parameters that a frame sees; empty for the file's own. */
  public List<Parameter> parameters(Optional<PlacedStep> frame) {
    return program.parameters(frame);
  }

  public Optional<ContractFacts> facts(Step.Action action) {
    return program.facts(action);
  }

  public Optional<Risk> risk(Step step) {
    return program.risk(step);
  }

  public boolean risks(Step step, Risk least) {
    return program.risks(step, least);
  }

  public boolean changes(Step step) {
    return program.changes(step);
  }

  public boolean lasts(Step step) {
    return program.lasts(step);
  }

  public boolean hasErrors() {
    return problems.hasErrors();
  }

  public void add(Problem problem) {
    problems.add(problem);
  }

  public void error(RunbookError code, Place place, Text message) {
    problems.error(code, place, message);
  }

  public void error(RunbookError code, Place place, Text message, Text hint) {
    problems.error(code, place, message, hint);
  }

  public void warning(RunbookError code, Place place, Text message, Text hint) {
    problems.add(Problem.warning(code, place, message).withHint(hint));
  }

  /** An error about a name, with the nearest of those that there are. */
  public void unknown(
      RunbookError code,
      Place place,
      Text message,
      String written,
      Collection<String> known,
      Text what) {
    Problem problem = Problem.error(code, place, message);
    problems.add(NearestName.hint(written, known, what).map(problem::withHint).orElse(problem));
  }
}

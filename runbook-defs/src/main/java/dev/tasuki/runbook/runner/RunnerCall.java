package dev.tasuki.runbook.runner;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A call that uses a runner, as it is written.
 *
 * @param with its inputs, with their templates
 * @param path the steps that lead to it: one in the started runbook, and one more in each guard or
 *     child runbook on the way
 * @param runbooks the started runbook, and the child that makes the call if there is one
 * @param targets those that it may have; empty if that is not known
 * @param gated whether an approval covers it
 */
public record RunnerCall(
    String action,
    Map<String, Object> with,
    List<PlacedStep> path,
    List<String> runbooks,
    List<Target> targets,
    boolean gated) {
  public RunnerCall {
    path = List.copyOf(path);
    runbooks = List.copyOf(runbooks);
    targets = List.copyOf(targets);
  }

  public String runner() {
    return literal("runner").orElse("");
  }

  public String step() {
    return path.getLast().step().name();
  }

  /** Whether the run goes on if this call fails. */
  public boolean isOptional() {
    return path.stream().anyMatch(placed -> placed.step().head().onFailure() == OnFailure.CONTINUE);
  }

  /**
   * The digest that the operator has to list; absent if an approval covers the call, or if only the
   * run knows its folder.
   */
  public Optional<String> ungatedDigest() {
    return gated || unpinnedFolder().isPresent()
        ? Optional.empty()
        : WrittenScript.of(action, with).map(ScriptCode::digest);
  }

  Optional<ScriptFolder> unpinnedFolder() {
    return ScriptFolder.among(with).filter(folder -> !folder.pinned());
  }

  /** Absent if the input is left out, or has an expression. */
  public Optional<String> literal(String input) {
    return Optional.ofNullable(with.get(input)).flatMap(RunnerCall::literalText);
  }

  /** Whether the input is the same in every run, which it also is if it is left out. */
  boolean isKnown(String input) {
    return !with.containsKey(input) || literal(input).isPresent();
  }

  static Optional<String> literalText(Object value) {
    return TemplateText.parse(value.toString()).literal();
  }
}

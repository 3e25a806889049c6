package dev.tasuki.protocol.oneoff;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of the language that a one-off run may use, whatever the policy says: steps in order
 * under one gate, which an approver can read from top to bottom.
 */
final class OneOffShape {
  private static final int MOST_STEPS = 200;

  /** Ties a change to the very object that an earlier step has read. */
  private static final String UID = "uid";

  /** Makes a change depend on the present value, and chooses nothing. */
  private static final String FROM = "from";

  private OneOffShape() {}

  /**
   * Returns the step whose gate covers all others.
   *
   * @throws RunbookException {@code NOT_ALLOWED} if the definition has another shape
   */
  static Step.Group gatedSteps(PinnedRunbook runbook) {
    RunbookDefinition definition = runbook.definition();
    List<PlacedStep> top = Outline.of(definition).whole().inside();
    if (top.size() != 1
        || !(top.getFirst().step() instanceof Step.Group gated)
        || gated.gate().filter(gate -> isLiteral(gate.ask().text())).isEmpty()
        || !gated.cover().equals(Cover.of(gated.gate()))
        || !definition.cover().equals(Cover.NONE)
        || !definition.premise().isEmpty()
        || !definition.parameters().isEmpty()
        || !runbook.guards().isEmpty()
        || !runbook.runbooks().isEmpty()) {
      throw OneOffBounds.refused(Text.of("one-off.not-one-gate"));
    }
    List<PlacedStep> inside = inside(definition);
    if (inside.size() > MOST_STEPS) {
      throw OneOffBounds.refused(Text.of("one-off.too-many-steps", inside.size(), MOST_STEPS));
    }
    checkKeys(definition);
    inside.forEach(OneOffShape::checkInputs);
    return gated;
  }

  /** Refuses the constructs that no one-off run has. It needs no more than a parsed definition. */
  static void checkKeys(RunbookDefinition definition) {
    for (PlacedStep placed : inside(definition)) {
      Optional<String> key = foreignKey(placed.step());
      if (key.isPresent()) {
        throw OneOffBounds.refused(Text.of("one-off.key", label(placed.step()), key.get()));
      }
    }
  }

  private static List<PlacedStep> inside(RunbookDefinition definition) {
    return Outline.of(definition).placedSteps().stream().skip(1).toList();
  }

  private static void checkInputs(PlacedStep placed) {
    if (placed.unwinding() && !repeatsItsChange(placed)) {
      throw OneOffBounds.refused(
          Text.of("one-off.other-undo", label(placed.around().orElseThrow().step())));
    }
    if (!(placed.step() instanceof Step.Action action)) {
      return;
    }
    action
        .with()
        .forEach((input, value) -> {
          if (!isKnownInAdvance(placed, action, input, value)) {
            throw OneOffBounds.refused(Text.of("one-off.computed-input", label(action), input));
          }
        });
    if (lacksNotice(action.action(), action.with())) {
      throw OneOffBounds.refused(Text.of("one-off.files-unnoticed", label(action)));
    }
  }

  /**
   * An author can make a run fail, and an undo counts neither towards the risk nor among the
   * effects that approvers see. So it is a script, which they see in full, or it repeats its change
   * with the values that the change has replaced.
   */
  private static boolean repeatsItsChange(PlacedStep placed) {
    if (!(placed.step() instanceof Step.Action undo)
        || !(placed.around().orElseThrow().step() instanceof Step.Action change)
        || !undo.action().equals(change.action())) {
      return false;
    }
    Pattern replaced =
        Pattern.compile(
            "\\$\\{steps\\." + Pattern.quote(change.name()) + "(?:\\.\\w+)+(?:\\(\\))?}");
    return ScriptRules.applyTo(undo.action())
        || (undo.with().keySet().containsAll(change.with().keySet())
            && undo.with().entrySet().stream()
                .allMatch(input ->
                    input.getKey().equals(FROM)
                        || input.getValue().equals(change.with().get(input.getKey()))
                        || replaced.matcher(input.getValue().toString()).matches()));
  }

  /** The key by which the step is more than an action, a group, a wait or an assertion. */
  private static Optional<String> foreignKey(Step step) {
    Cover cover = step.cover();
    SequencedMap<String, Boolean> keys = new LinkedHashMap<>();
    keys.put(
        step.kind(),
        !(step instanceof Step.Action
            || step instanceof Step.Group
            || step instanceof Step.Wait
            || step instanceof Step.Assert));
    keys.put("when", step.head().when().isPresent());
    keys.put("gate", cover.gate().isPresent());
    keys.put("guards", !cover.guards().isEmpty());
    keys.put("lock", !cover.allLocks().isEmpty());
    keys.put("target", cover.target().isPresent());
    keys.put("finally", !cover.lastly().isEmpty());
    keys.put("probe", step instanceof Step.Action action && action.probe().isPresent());
    keys.put("risk", step instanceof Step.Action action && action.risk().isPresent());
    return keys.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).findFirst();
  }

  private static boolean isKnownInAdvance(
      PlacedStep placed, Step.Action step, String input, Object value) {
    if (ScriptRules.applyTo(step.action())) {
      return texts(value).allMatch(OneOffShape::isLiteral);
    }
    return placed.unwinding()
        || input.equals(UID)
        || References.ofTemplates(value).stream().allMatch(it -> it.isOf("target"));
  }

  /** Whether it is a script that calls files, and does not tell approvers that they are unbound. */
  static boolean lacksNotice(String action, Map<String, ?> with) {
    return !with.containsKey(RunScript.UNBOUND)
        && WrittenScript.calledFiles(action, with, _ -> true)
            .filter(called -> !called.paths().isEmpty() || !called.unbindable().isEmpty())
            .isPresent();
  }

  private static boolean isLiteral(String template) {
    TemplateText text = TemplateText.parse(template);
    return text.flaw().isEmpty() && text.literal().isPresent();
  }

  /** All texts among the values of a tree. */
  static Stream<String> texts(Object tree) {
    return switch (tree) {
      case String text -> Stream.of(text);
      case Map<?, ?> map -> texts(map.values());
      case Collection<?> items ->
          items.stream().filter(Objects::nonNull).flatMap(OneOffShape::texts);
      default -> Stream.empty();
    };
  }

  /** The title, which is the line that was pasted, or else the step's name. */
  static String label(Step step) {
    String title =
        step.head()
            .title()
            .flatMap(it -> TemplateText.parse(it.text()).literal())
            .orElse(step.name());
    return ShortText.of(VisibleText.of(title), 200);
  }
}

package dev.tasuki.runbook.check;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a form has at least one possible respondent; otherwise the run would wait in vain.
 */
final class FormsAnswerable implements Rule {
  /** The owner of the target. The checks of targets verify that it has one. */
  private static final String OWNER = "@owner";

  private final TasukiConfiguration configuration;

  FormsAnswerable(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.outline().placedSteps()) {
      List<String> asked = AskedApprovers.by(placed.step());
      if (!asked.isEmpty()
          && asked.stream().noneMatch(who -> who.contains("${"))
          && asked.stream().noneMatch(this::answers)) {
        subject.error(
            RunbookError.GATE_UNPASSABLE,
            subject
                .sources()
                .place(placed.step(), placed.step() instanceof Step.Ask ? "ask" : "with", "who"),
            Text.of(
                "form.nobody",
                String.join(" or ", asked.stream().map(FormsAnswerable::quoted).toList())),
            hint(asked));
      }
    }
  }

  private Text hint(List<String> who) {
    return NearestName.of(who.getFirst(), configuration.people().groups().keySet())
        .filter(this::hasMembers)
        .map(NearestName::proposal)
        .orElse(Text.of("form.nobody.hint"));
  }

  /** Whether the name is a user or a group with members. */
  private boolean answers(String who) {
    return hasMembers(who) || configuration.people().members().containsKey(who);
  }

  private boolean hasMembers(String group) {
    return group.equals(OWNER)
        || Optional.ofNullable(configuration.people().groups().get(group))
            .filter(found -> !found.members().isEmpty())
            .isPresent();
  }

  private static String quoted(String group) {
    return "\"" + group + "\"";
  }
}

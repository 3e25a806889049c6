package dev.tasuki.starter.standing;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.values.type.VisibleText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a request would have if it changed nothing, for a form. Bounds are written as users type
 * them.
 *
 * @param parameters has every parameter, with an empty text where the schedule or the default
 *     decides
 */
public record StandingDraft(
    String runbook,
    String target,
    String integration,
    String alerts,
    Map<String, String> parameters,
    List<String> losses,
    int mostObjects,
    int usesPerDay,
    Duration longest) {
  static StandingDraft of(TermsBuilder builder) {
    RunbookDefinition runbook = builder.steps().runbook().definition();
    String target = builder.steps().target().name();
    TermsBuilder.Defaults defaults = builder.defaults();
    Map<String, String> parameters = new LinkedHashMap<>();
    for (Parameter parameter : runbook.parameters()) {
      parameters.put(
          parameter.name(),
          Optional.ofNullable(defaults.parameters().get(parameter.name()))
              .map(StandingDraft::typed)
              .orElse(""));
    }
    return new StandingDraft(
        runbook.id(),
        target,
        defaults.integration().orElse(""),
        defaults.alerts().map(StandingDraft::typed).orElse(""),
        parameters,
        defaults.losses(),
        defaults.mostObjects(),
        defaults.usesPerDay(),
        builder.judge().rule(runbook.id(), target).longest());
  }

  private static String typed(ValueBound bound) {
    return switch (TermsText.asTyped(bound)) {
      case ValueBound.Anything _ -> "*";
      case ValueBound.Between range -> range.least() + ".." + range.most();
      case ValueBound.OneOf listed -> VisibleText.of(String.join(",", listed.values())).strip();
    };
  }
}

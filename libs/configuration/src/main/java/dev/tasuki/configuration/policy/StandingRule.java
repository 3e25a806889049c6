package dev.tasuki.configuration.policy;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Allows standing approvals for some runbooks on some targets.
 *
 * @param risk the highest that they cover
 * @param longest how long one may last
 */
public record StandingRule(
    List<String> runbooks, List<String> targets, Risk risk, Duration longest) {
  private static final List<String> RISKS =
      Stream.of(Risk.REVERSIBLE, Risk.DISRUPTIVE, Risk.DANGEROUS).map(Risk::word).toList();
  private static final Duration USUALLY_LONGEST = Duration.ofDays(90);

  public StandingRule {
    runbooks = List.copyOf(runbooks);
    targets = List.copyOf(targets);
  }

  static StandingRule read(Binder in) {
    in.yaml().require("runbooks");
    return new StandingRule(
        in.texts("runbooks"),
        in.requiredValues(
            "targets",
            (name, _) ->
                name.text().equals(Target.none().name())
                    ? Optional.of(name.text())
                    : ValueForms.declared(Kind.TARGET).read(name, in)),
        in.value(
                "risk",
                ValueForms.oneOf(RISKS, Text.of("standing.noun.risk"), Text.of("known.risks")))
            .map(Risk::ofWord)
            .orElse(Risk.DISRUPTIVE),
        in.yaml().duration("longest").orElse(USUALLY_LONGEST));
  }
}

package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The container cannot listen, since another container of the pod has its port. */
public final class PortInUse implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    List<String> others =
        failure.pod().containers().stream()
            .filter(one -> one.running() && !one.equals(failure.container()))
            .map(Container::name)
            .toList();
    return failure
        .lastLines()
        .filter(
            line ->
                failure.container().end().isPresent()
                    && line.toLowerCase(Locale.ROOT)
                        .matches(
                            ".*(address (already )?in use|eaddrinuse|port \\d+ (was|is) already in use).*"))
        .findFirst()
        .map(
            line ->
                failure.orRelease(
                    failure
                        .suspect(
                            CauseKind.PORT_CONFLICT,
                            Text.of(
                                "diagnosis.port-conflict", failure.where(), Phrases.quoted(line)))
                        .because(
                            others.isEmpty()
                                ? Text.EMPTY
                                : Text.of("diagnosis.port-shared", Phrases.some(others)))
                        .advise(Text.of("diagnosis.port-conflict-advice")),
                    ANY));
  }
}

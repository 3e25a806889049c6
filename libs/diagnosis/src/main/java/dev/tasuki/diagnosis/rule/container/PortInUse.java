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
import java.util.Optional;
import java.util.regex.Pattern;

/** The container cannot listen, since another container of the pod has its port. */
public final class PortInUse implements PodRule {
  private static final Pattern IN_USE =
      Pattern.compile(
          "(?i).*(address (already )?in use|eaddrinuse|port \\d+ (was|is) already in use).*");

  @Override
  public Optional<Suspect> check(Failure failure) {
    Optional<String> said = failure.lastLines().filter(IN_USE.asMatchPredicate()).findFirst();
    if (failure.container().end().isEmpty() || said.isEmpty()) {
      return Optional.empty();
    }
    List<String> others =
        failure.pod().containers().stream()
            .filter(one -> one.running() && !one.equals(failure.container()))
            .map(Container::name)
            .toList();
    Text summary = Text.of("diagnosis.port-conflict", failure.where(), Phrases.quoted(said.get()));
    Suspect suspect =
        failure
            .suspect(CauseKind.PORT_CONFLICT, summary)
            .because(
                others.isEmpty()
                    ? Text.EMPTY
                    : Text.of("diagnosis.port-shared", Phrases.some(others)))
            .advise(Text.of("diagnosis.port-conflict-advice"));
    return Optional.of(failure.orRelease(suspect, ANY));
  }
}

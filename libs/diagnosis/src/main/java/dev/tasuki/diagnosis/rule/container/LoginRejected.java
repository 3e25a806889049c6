package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.errors.CredentialsRejected;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * The container ends because its credentials are rejected, by a server that its log does not name.
 */
public final class LoginRejected implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    if (failure.container().end().isEmpty()
        || failure.workload().isJob()
        || failure.release(ANY).filter(CredentialsRejected::mayFollowFrom).isPresent()) {
      return Optional.empty();
    }
    Situation situation = failure.situation();
    Optional<ErrorLine> rejected =
        failure.lastError().filter(error -> error.kind() == ErrorKind.CREDENTIALS);
    // If the log names the server, the rule for that call has more to say.
    if (rejected.isEmpty()
        || situation.calls(failure.workload()).stream()
            .anyMatch(call -> call.failsWith(ErrorKind.CREDENTIALS))) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.login-rejected", failure.where());
    Suspect suspect =
        CredentialsRejected.suspect(situation, failure.workload(), List.of(), summary);
    return Optional.of(failure.suspect(suspect.because(failure.log())));
  }
}

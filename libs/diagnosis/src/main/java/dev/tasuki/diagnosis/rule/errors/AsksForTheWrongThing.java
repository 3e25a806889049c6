package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.diagnosis.change.ChangedWords;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A server refuses a queue, a database or a path that its client has asked for only since a change.
 * Either side may log that, and the client is at fault whatever the error says about the server.
 *
 * @param errors those that name what was changed
 */
public record AsksForTheWrongThing(RecentChange change, Workload logger, List<ErrorLine> errors) {
  public static Optional<AsksForTheWrongThing> of(Situation situation, Workload client) {
    List<Workload> sides =
        Stream.concat(Stream.of(client), situation.callees(client).stream()).toList();
    if (sides.size() == 1) {
      return Optional.empty();
    }
    for (RecentChange change : RecentChange.of(situation, client).toList()) {
      ChangedWords words = new ChangedWords(change.differences());
      List<ErrorLine> errors =
          sides.stream()
              .flatMap(side -> situation.errors(side).stream())
              .filter(error -> isAnAnswer(error) && words.areIn(error.text()))
              .toList();
      Optional<Workload> logger =
          sides.stream()
              .filter(side -> situation.errors(side).stream().anyMatch(errors::contains))
              .findFirst();
      boolean crashes = !situation.failing(client).isEmpty();
      if (logger.isPresent()
          && errors.stream().anyMatch(error -> crashes || error.lasts(situation.now()))
          && !situation.otherErrors(client).containsAll(errors)) {
        return Optional.of(new AsksForTheWrongThing(change, logger.get(), errors))
            .filter(one -> Verdict.stands(situation, one.suspect()));
      }
    }
    return Optional.empty();
  }

  /** Wrong addresses and logins have their own rules. */
  private static boolean isAnAnswer(ErrorLine error) {
    return (error.kind() == ErrorKind.OTHER || error.kind() == ErrorKind.FORBIDDEN)
        && error.event().answers().isEmpty();
  }

  public Suspect suspect() {
    return change
        .suspect(
            change instanceof RecentChange.Released
                ? Text.of("diagnosis.error-names-release", change.workload(), changed())
                : Text.of(
                    "diagnosis.error-names-edit", change.workload(), changed(), change.object()))
        .restsOn(errors)
        .because(logger, errors.getFirst());
  }

  private Text changed() {
    return change.differences().stream()
        .filter(one -> new ChangedWords(List.of(one)).areIn(errors.getFirst().text()))
        .findFirst()
        .orElseThrow()
        .text();
  }
}

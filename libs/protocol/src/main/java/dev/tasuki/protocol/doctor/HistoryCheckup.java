package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Whether the history keys can be read. */
public record HistoryCheckup(Keys keys, Secrets secrets, Locale language) implements Checkup {
  @Override
  public String part() {
    return "keys.history";
  }

  @Override
  public Diagnosis.Condition unseen() {
    return Diagnosis.Condition.BROKEN;
  }

  @Override
  public List<Diagnosis> look() {
    try {
      return keys.history().stream()
          .map(written -> written.resolve(secrets))
          .flatMap(this::good)
          .toList();
    } catch (RunbookException e) {
      return List.of(
          Diagnosis.broken(
              part(),
              ErrorText.of(e, language),
              Text.of("checkup.history.unread.fix").in(language)));
    }
  }

  /** What is missing is reported by {@link ProtectionsCheckup}. */
  private Stream<Diagnosis> good(HistoryKeys found) {
    return found.requiredFrom().stream()
        .map(from -> Text.of("checkup.history.encrypts", found.current().name(), from))
        .map(text -> Diagnosis.good(part(), text.in(language)));
  }
}

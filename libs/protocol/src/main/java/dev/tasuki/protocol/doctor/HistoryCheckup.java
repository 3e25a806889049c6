package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.List;
import java.util.Locale;

/** Whether the history keys can be read, and proofs are required. */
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
      return List.of(
          keys.history()
              .map(written -> diagnosis(written.resolve(secrets), language))
              .orElseGet(
                  () -> Diagnosis.leftOut(part(), Text.of("checkup.history.none").in(language))));
    } catch (RunbookException e) {
      return List.of(
          Diagnosis.broken(
              part(),
              ErrorText.of(e, language),
              Text.of("checkup.history.unread.fix").in(language)));
    }
  }

  private Diagnosis diagnosis(HistoryKeys found, Locale language) {
    String key = found.current().name();
    return found
        .requiredFrom()
        .map(from ->
            Diagnosis.good(
                part(),
                Text.of(
                        found.encrypt() ? "checkup.history.encrypts" : "checkup.history.proves",
                        key,
                        from)
                    .in(language)))
        .orElseGet(() ->
            Diagnosis.degraded(
                part(),
                Text.of("checkup.history.optional", key).in(language),
                Text.of("checkup.history.optional.fix").in(language)));
  }
}

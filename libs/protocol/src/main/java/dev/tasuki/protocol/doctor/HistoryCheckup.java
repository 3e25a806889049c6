package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.message.Messages;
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
    Messages messages = Messages.of(HistoryCheckup.class, language);
    try {
      return List.of(
          keys.history()
              .map(written -> diagnosis(written.resolve(secrets), messages))
              .orElseGet(() -> Diagnosis.leftOut(part(), messages.text("history.none"))));
    } catch (RunbookException e) {
      return List.of(
          Diagnosis.broken(part(), ErrorText.of(e, language), messages.text("history.unread.fix")));
    }
  }

  private Diagnosis diagnosis(HistoryKeys found, Messages messages) {
    String key = found.current().name();
    return found
        .requiredFrom()
        .map(
            from ->
                Diagnosis.good(
                    part(),
                    messages.text(
                        found.encrypt() ? "history.encrypts" : "history.proves", key, from)))
        .orElseGet(
            () ->
                Diagnosis.degraded(
                    part(),
                    messages.text("history.optional", key),
                    messages.text("history.optional.fix")));
  }
}

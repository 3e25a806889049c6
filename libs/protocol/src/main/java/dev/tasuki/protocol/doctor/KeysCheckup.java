package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Whether signatures can be checked and, for a starter, made. */
public final class KeysCheckup implements Checkup {
  private static final String SIGNING = "keys.signing";
  private static final String VERIFYING = "keys.verifying";

  private final Keys keys;
  private final Optional<Secrets> secrets;
  private final Locale language;

  private KeysCheckup(Keys keys, Optional<Secrets> secrets, Locale language) {
    this.keys = keys;
    this.secrets = secrets;
    this.language = language;
  }

  /** A worker checks, and signs nothing. */
  public static KeysCheckup ofWorker(Keys keys, Locale language) {
    return new KeysCheckup(keys, Optional.empty(), language);
  }

  /** A starter signs. */
  public static KeysCheckup ofStarter(Keys keys, Secrets secrets, Locale language) {
    return new KeysCheckup(keys, Optional.of(secrets), language);
  }

  @Override
  public String part() {
    return secrets.isPresent() ? SIGNING : VERIFYING;
  }

  @Override
  public Condition unseen() {
    return Condition.BROKEN;
  }

  @Override
  public List<Diagnosis> look() {
    return List.of(secrets.map(this::signing).orElseGet(this::verifying));
  }

  private Diagnosis verifying() {
    if (keys.verifying().isEmpty()) {
      return Diagnosis.broken(
          VERIFYING,
          Text.of("checkup.keys.nothing").in(language),
          Text.of("checkup.keys.nothing.fix").in(language));
    }
    Verifier _ = keys.verifier();
    return Diagnosis.good(
        VERIFYING,
        Text.of("checkup.keys.verifying", String.join(", ", keys.verifying().keySet()))
            .in(language));
  }

  private Diagnosis signing(Secrets found) {
    if (keys.signing().isEmpty()) {
      return Diagnosis.leftOut(SIGNING, Text.of("checkup.keys.none").in(language));
    }
    try {
      return Diagnosis.good(
          SIGNING, Text.of("checkup.keys.signing", keys.signer(found).id()).in(language));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.SECRET_UNRESOLVED) {
        throw e;
      }
      return Diagnosis.broken(
          SIGNING, ErrorText.of(e, language), Text.of("checkup.keys.unread.fix").in(language));
    }
  }
}

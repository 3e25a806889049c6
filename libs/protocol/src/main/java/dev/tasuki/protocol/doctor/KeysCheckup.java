package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.message.Messages;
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
  private final Messages messages;
  private final Locale language;

  private KeysCheckup(Keys keys, Optional<Secrets> secrets, Locale language) {
    this.keys = keys;
    this.secrets = secrets;
    this.messages = Messages.of(KeysCheckup.class, language);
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
          VERIFYING, messages.text("keys.nothing"), messages.text("keys.nothing.fix"));
    }
    Verifier _ = keys.verifier();
    return Diagnosis.good(
        VERIFYING, messages.text("keys.verifying", String.join(", ", keys.verifying().keySet())));
  }

  private Diagnosis signing(Secrets found) {
    if (keys.signing().isEmpty()) {
      return Diagnosis.leftOut(SIGNING, messages.text("keys.none"));
    }
    try {
      return Diagnosis.good(SIGNING, messages.text("keys.signing", keys.signer(found).id()));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.SECRET_UNRESOLVED) {
        throw e;
      }
      return Diagnosis.broken(SIGNING, ErrorText.of(e, language), messages.text("keys.unread.fix"));
    }
  }
}

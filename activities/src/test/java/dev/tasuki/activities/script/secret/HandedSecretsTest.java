package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HandedSecretsTest {
  private static final String VALUE = "it's \"N3wValue\"\n$(id) 日本語\n";
  private static final HistoryKey OLD =
      new HistoryKey("old", HistoryKey.newText(), Optional.empty());
  private static final HistoryKey NEW =
      new HistoryKey("new", HistoryKey.newText(), Optional.empty());

  @TempDir private Path folder;
  private final Attempt run = new RecordingAttempt(Calls.of("runner", "hosts"));

  @Test
  void anotherWorkerReadsTheValueEvenAfterTheKeyWasReplaced() {
    String reference = worker(OLD).store(VALUE, run);

    assertThat(worker(OLD).store(VALUE, run)).isEqualTo(reference);
    assertThat(worker(NEW, OLD).find(reference, run)).isEqualTo(VALUE);
    assertThatThrownBy(() -> worker(NEW).find(reference, run)).hasMessageContaining("keys.history");
  }

  @Test
  void theReferenceIsUselessToALaterRunOfTheSameIdAndToTheCodec() throws Exception {
    String reference = worker(OLD).store(VALUE, run);
    Attempt later =
        new RecordingAttempt(
            Json.read(Json.write(run.call()).replace(Calls.RUN_ID, "run-2"), ActionCall.class));
    byte[] stored =
        new PayloadFolder(folder)
            .get(reference.replace(HandedSecrets.PREFIX, "sha256:"))
            .orElseThrow();

    assertThatThrownBy(() -> worker(OLD).find(reference, later))
        .hasMessageContaining("another run");
    assertThat(stored).asString(UTF_8).doesNotContain("N3wValue");
    assertThat(OLD.decrypt(stored)).isEmpty();
  }

  @Test
  void aReferenceThatIsNoDigestFindsNothing() {
    assertThatThrownBy(() -> worker(OLD).find("secret:run/../mark", run))
        .hasMessageContaining("is not in");
  }

  @Test
  void aWorkerWithoutAStoreOrAKeySaysWhatToAdd() {
    assertThatThrownBy(HandedSecrets.NONE::checkConfigured)
        .hasMessageContaining("needs a payload store; run \"tasuki setup --write");
    assertThatThrownBy(new HandedSecrets(worker(OLD).payloads(), Optional.empty())::checkConfigured)
        .hasMessageContaining("has none; run \"tasuki setup --write");
  }

  private HandedSecrets worker(HistoryKey... keys) {
    return new HandedSecrets(
        Optional.of(new PayloadFolder(folder)),
        Optional.of(new HistoryKeys(keys[0], List.of(keys), Optional.empty())));
  }
}

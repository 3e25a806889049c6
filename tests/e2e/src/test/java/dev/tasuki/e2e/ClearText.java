package dev.tasuki.e2e;

import com.google.protobuf.Message;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.workflows.history.HistoryProtection;
import io.temporal.api.common.v1.Payload;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** Decrypts what Temporal stores. A search for a secret in ciphertext would prove nothing. */
public record ClearText(HistoryProtection protection) {
  /** With the keys and the payload store of this tasuki.yml. */
  public static ClearText of(Path settings) {
    TasukiConfiguration configuration =
        ConfigurationReader.read(settings, new TreeMap<>()).configuration().orElseThrow();
    Secrets secrets = Secrets.ofThisProcess();
    return new ClearText(
        HistoryProtection.of(
            configuration,
            secrets,
            PayloadStores.of(configuration, secrets).payloads(),
            (_, _) -> {}));
  }

  /** The same message, with every value in it opened. */
  public <T extends Message> T in(Class<T> type, T message) {
    return type.cast(opened(message));
  }

  private Object opened(Object value) {
    return switch (value) {
      case Payload payload -> protection.hidden(payload).map(it -> it.open().get()).orElse(payload);
      case List<?> values -> values.stream().map(this::opened).toList();
      case Message message -> {
        Message.Builder copy = message.toBuilder();
        message.getAllFields().forEach((field, inner) -> copy.setField(field, opened(inner)));
        yield copy.build();
      }
      default -> value;
    };
  }
}

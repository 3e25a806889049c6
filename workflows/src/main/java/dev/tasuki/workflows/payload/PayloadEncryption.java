package dev.tasuki.workflows.payload;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverterException;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Encrypts a value together with its metadata.
 *
 * @param keys absent where none are configured: what is encrypted then has to wait
 * @param unknown is told the name of each key that a value needs and that is not among them
 */
public record PayloadEncryption(Optional<HistoryKeys> keys, Consumer<String> unknown) {
  private static final String ENCODING = "binary/tasuki-encrypted";
  private static final String KEY = "tasuki-key";

  /** In the metadata of a public form: the encrypted value that it stands for, in base64. */
  private static final String WHOLE = "tasuki-encrypted";

  /** Where nobody is to be told of unknown keys. */
  public PayloadEncryption(Optional<HistoryKeys> keys) {
    this(keys, _ -> {});
  }

  public static boolean isEncrypted(Payload payload) {
    return StoredPayload.encodingOf(payload).equals(ENCODING) || payload.containsMetadata(WHOLE);
  }

  /**
   * For Temporal.
   *
   * @param publicForm gives what Temporal's own tools may show in place of the value
   */
  public Payload encrypted(Payload value, Function<Payload, Optional<Payload>> publicForm) {
    Payload whole = encryptedBy(HistoryKey::encrypt, value);
    Optional<Payload> shown = isEncrypted(whole) ? publicForm.apply(value) : Optional.empty();
    if (shown.isEmpty()) {
      return whole;
    }
    byte[] text = Base64.getEncoder().encode(whole.toByteArray());
    return shown.get().toBuilder().putMetadata(WHOLE, ByteString.copyFrom(text)).build();
  }

  private static Payload withoutPublicForm(Payload value) {
    if (!value.containsMetadata(WHOLE)) {
      return value;
    }
    try {
      return Payload.parseFrom(
          Base64.getDecoder().decode(value.getMetadataOrThrow(WHOLE).toByteArray()));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new DataConverterException(e);
    }
  }

  /** A replay writes each value again, and must not fill the store by it. */
  Payload forStore(Payload value) {
    return encryptedBy(HistoryKey::encryptRepeatably, value);
  }

  private Payload encryptedBy(BiFunction<HistoryKey, byte[], byte[]> how, Payload value) {
    if (keys.isEmpty()) {
      return value;
    }
    HistoryKey key = keys.get().current();
    byte[] data = WorkflowUnsafe.deadlockDetectorOff(() -> how.apply(key, value.toByteArray()));
    return Payload.newBuilder()
        .putMetadata("encoding", ByteString.copyFromUtf8(ENCODING))
        .putMetadata(KEY, ByteString.copyFromUtf8(key.name()))
        .setData(ByteString.copyFrom(data))
        .build();
  }

  Payload decrypted(Payload value) {
    if (!isEncrypted(value)) {
      return value;
    }
    Payload payload = withoutPublicForm(value);
    HistoryKey key = key(payload.getMetadataOrDefault(KEY, ByteString.EMPTY).toStringUtf8());
    Optional<byte[]> plain =
        WorkflowUnsafe.deadlockDetectorOff(() -> key.decrypt(payload.getData().toByteArray()));
    try {
      return Payload.parseFrom(
          plain.orElseThrow(() -> new DataConverterException("damaged ciphertext")));
    } catch (InvalidProtocolBufferException e) {
      throw new DataConverterException(e);
    }
  }

  /**
   * The key that a value names. Without it a workflow waits: if it refused the value, it would
   * decide otherwise than on a worker that has the key.
   *
   * @throws RunbookException {@code PAYLOAD_UNREACHABLE}
   */
  public HistoryKey key(String name) {
    Optional<HistoryKey> key = keys.flatMap(all -> all.named(name));
    if (key.isPresent()) {
      return key.get();
    }
    String shown = ShortText.of(name.replaceAll("[^ -~]", "?"), 80);
    unknown.accept(shown);
    throw ClaimCheck.outage(
        new RunbookException(
            RunbookError.PAYLOAD_UNREACHABLE, Text.of("payload.unknown-key", shown)));
  }
}

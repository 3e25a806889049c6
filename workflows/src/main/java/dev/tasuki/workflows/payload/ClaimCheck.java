package dev.tasuki.workflows.payload;

import com.google.protobuf.ByteString;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverterException;
import io.temporal.payload.codec.PayloadCodec;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.util.List;
import java.util.Optional;

/**
 * The payload codec that puts a large value in the payload store and sends Temporal a {@link
 * StoredPayload} instead. All values pass through it: starts, results, child inputs, updates and
 * continue-as-new state. References are digests, so a replay reads the same value.
 *
 * <p>With a store, no value is refused for its size, because that would fail a workflow task for
 * ever. The interpreter limits what a run keeps, and can hold a step instead.
 *
 * <p>Only JSON payloads are replaced. Search attributes and the SDK's own payloads either bypass
 * the codec or are not JSON.
 */
final class ClaimCheck implements PayloadCodec {
  /** What a value may weigh in a history where there is a store. */
  static final int INLINE_BYTES = 64 * 1024;

  /** What a value may weigh that goes to no store: Temporal itself ends runs at 2 MiB. */
  static final int WHOLE_BYTES = 1024 * 1024;

  private static final String JSON = "json/plain";

  /** Never leaves this process. */
  private static final String WHOLE_MARK = "tasuki-whole";

  private final Optional<PayloadStore> store;
  private final PayloadEncryption encryption;

  /** Caches payloads that are known to be stored, so that they are not read or written again. */
  private final RecentPayloads recent;

  /**
   * For one client or worker.
   *
   * @param recentBytes what is kept in memory of the values used last
   */
  ClaimCheck(Optional<PayloadStore> store, long recentBytes, PayloadEncryption encryption) {
    this.encryption = encryption;
    this.store = store;
    this.recent = new RecentPayloads(recentBytes);
  }

  /** Marks a value that is stored only if Temporal cannot take it whole. */
  static Payload whole(Payload value) {
    return value.toBuilder().putMetadata(WHOLE_MARK, ByteString.EMPTY).build();
  }

  /** A store, or the digest of a large value, may take longer than the deadlock detector allows. */
  @Override
  public List<Payload> encode(List<Payload> payloads) {
    return WorkflowUnsafe.deadlockDetectorOff(() -> payloads.stream().map(this::encoded).toList());
  }

  @Override
  public List<Payload> decode(List<Payload> payloads) {
    return WorkflowUnsafe.deadlockDetectorOff(
        () -> payloads.stream().map(encryption::decrypted).map(this::decoded).toList());
  }

  private Payload encoded(Payload payload) {
    boolean whole = store.isEmpty() || payload.containsMetadata(WHOLE_MARK);
    Payload value = payload.toBuilder().removeMetadata(WHOLE_MARK).build();
    int bytes = value.getData().size();
    if (bytes <= (whole ? WHOLE_BYTES : INLINE_BYTES)
        || !StoredPayload.encodingOf(value).equals(JSON)) {
      return value;
    }
    if (store.isEmpty()) {
      throw outage(
          new RunbookException(
              RunbookError.VALUE_TOO_LARGE,
              Text.of("payload.too-large", bytes, WHOLE_BYTES, Text.of("payload.without-store"))));
    }
    Payload stored = encryption.forStore(value);
    return new StoredPayload(put(store.get(), stored.getData()), stored.getData().size())
        .insteadOf(stored);
  }

  private String put(PayloadStore into, ByteString data) {
    byte[] bytes = data.toByteArray();
    String digest = PayloadStore.digestOf(bytes);
    if (recent.find(digest).isEmpty()) {
      waiting(() -> into.put(bytes), Text.of("payload.not-stored", bytes.length, into.place()));
      recent.keep(digest, data);
    }
    return digest;
  }

  private Payload decoded(Payload payload) {
    if (!StoredPayload.encodingOf(payload).equals(StoredPayload.ENCODING)) {
      return payload;
    }
    StoredPayload reference = StoredPayload.of(payload);
    ByteString data = recent.find(reference.stored()).orElseGet(() -> read(reference));
    if (data.size() != reference.bytes()) {
      throw new DataConverterException("is no reference to a stored value: its size is another");
    }
    return encryption.decrypted(StoredPayload.restored(payload, data));
  }

  private ByteString read(StoredPayload reference) {
    if (store.isEmpty()) {
      throw outage(
          unreachable(
              Text.of("payload.no-store", reference.stored(), reference.bytes()),
              Optional.empty()));
    }
    PayloadStore from = store.get();
    Text name = Text.of("payload.named", reference.stored(), reference.bytes());
    byte[] bytes =
        waiting(
                () -> from.get(reference.stored()),
                Text.of("payload.unreadable", name, from.place()))
            .orElseThrow(() ->
                outage(
                    unreachable(Text.of("payload.missing", name, from.place()), Optional.empty())));
    if (!PayloadStore.digestOf(bytes).equals(reference.stored())) {
      throw outage(
          unreachable(Text.of("payload.other-content", from.place(), name), Optional.empty()));
    }
    ByteString data = ByteString.copyFrom(bytes);
    recent.keep(reference.stored(), data);
    return data;
  }

  /** The call of a store. */
  private interface Asking<T> {
    T ask() throws PayloadStoreException;
  }

  private static <T> T waiting(Asking<T> store, Text outage) {
    try {
      return store.ask();
    } catch (PayloadStoreException e) {
      throw outage(unreachable(Text.of("cause.with-detail", outage, e.text()), Optional.of(e)));
    }
  }

  private static RunbookException unreachable(Text what, Optional<PayloadStoreException> cause) {
    return cause
        .map(e -> new RunbookException(RunbookError.PAYLOAD_UNREACHABLE, what, e))
        .orElseGet(() -> new RunbookException(RunbookError.PAYLOAD_UNREACHABLE, what));
  }

  /**
   * Throws an {@code Error} on a workflow thread, to fail the task. Elsewhere, returns the
   * exception for the caller to throw.
   */
  static RunbookException outage(RunbookException e) {
    if (WorkflowUnsafe.isWorkflowThread()) {
      throw new PayloadFailure(e);
    }
    return e;
  }
}

package dev.tasuki.workflows.payload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.JsonSize;
import dev.tasuki.workflows.pause.SwitchesState;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.failure.v1.Failure;
import io.temporal.common.converter.CodecDataConverter;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.EncodingKeys;
import io.temporal.common.converter.FailureConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import io.temporal.failure.DefaultFailureConverter;
import io.temporal.internal.worker.WorkflowExecutionException;
import io.temporal.payload.codec.PayloadCodec;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The data converter that every client and worker uses, so that histories replay everywhere. */
public final class TasukiData {
  /** The size of the cache of large payloads. A replayed workflow reads each payload again. */
  private static final long RECENT_BYTES = 32L * 1024 * 1024;

  private TasukiData() {}

  /**
   * Where large values go to a store, and only references to them to Temporal.
   *
   * @param store the same for starters and workers; absent where none is configured
   */
  public static DataConverter converter(Optional<PayloadStore> store) {
    return converter(store, RECENT_BYTES);
  }

  /**
   * The same for a process without history keys.
   *
   * @param unknownKeys is told the name of the key of each encrypted value that it meets
   */
  public static DataConverter converter(
      Optional<PayloadStore> store, Consumer<String> unknownKeys) {
    return new CodecDataConverter(
        json(), List.of(storing(store, new PayloadEncryption(Optional.empty(), unknownKeys))));
  }

  static DataConverter converter(Optional<PayloadStore> store, long recentBytes) {
    return new CodecDataConverter(
        json(),
        List.of(new ClaimCheck(store, recentBytes, new PayloadEncryption(Optional.empty()))));
  }

  /** Where there is no store: what a store would have to give fails clearly. */
  public static DataConverter converter() {
    return converter(Optional.empty());
  }

  /** Whether a value is small enough to be sent without the store. */
  public static boolean fitsWhole(Object value) {
    return JsonSize.isAtMost(value, ClaimCheck.WHOLE_BYTES);
  }

  /** Whether a value is encrypted, or stands for one in the store. */
  public static boolean isHidden(Payload value) {
    return PayloadEncryption.isEncrypted(value)
        || StoredPayload.encodingOf(value).equals(StoredPayload.ENCODING);
  }

  /** The first half of a converter: between values and JSON. */
  public static DataConverter json() {
    return DefaultDataConverter.newDefaultInstance()
        .withPayloadConverterOverrides(new ViewsWhole(Json.mapper()))
        .withFailureConverter(new RefusalsWhole());
  }

  /** The second half: stores large values, and reads what is stored or encrypted. */
  public static PayloadCodec storing(Optional<PayloadStore> store, PayloadEncryption encryption) {
    return new ClaimCheck(store, RECENT_BYTES, encryption);
  }

  /**
   * Keeps run views out of the payload store, as long as Temporal takes them whole. Query results
   * are in no history, and storing each one would fill the store. The pauses stay out too, because
   * every change in a standby needs them.
   */
  private static final class ViewsWhole extends JacksonJsonPayloadConverter {
    private ViewsWhole(ObjectMapper mapper) {
      super(mapper);
    }

    @Override
    public Optional<Payload> toData(Object value) {
      Payload data = WorkflowUnsafe.deadlockDetectorOff(() -> stored(value));
      boolean whole = value instanceof RunView || value instanceof SwitchesState;
      return Optional.of(whole ? ClaimCheck.whole(data) : data);
    }

    private Payload stored(Object value) {
      try {
        return Payload.newBuilder()
            .putMetadata(
                EncodingKeys.METADATA_ENCODING_KEY, ByteString.copyFromUtf8(getEncodingType()))
            .setData(ByteString.copyFrom(Json.storing().writeValueAsBytes(value)))
            .build();
      } catch (JsonProcessingException e) {
        throw new DataConverterException(e);
      }
    }

    @Override
    public <T> T fromData(Payload content, Class<T> type, Type generic) {
      return WorkflowUnsafe.deadlockDetectorOff(() -> super.fromData(content, type, generic));
    }
  }

  /** A validator's refusal comes converted already. A second conversion would drop its details. */
  private static final class RefusalsWhole implements FailureConverter {
    /** Keeps a text out of the payload store, which may be what has failed. */
    private static final int LONGEST = 600;

    private final FailureConverter plain = new DefaultFailureConverter();

    @Override
    public Failure exceptionToFailure(Throwable thrown, DataConverter data) {
      return thrown instanceof WorkflowExecutionException converted
          ? converted.getFailure()
          : withText(plain.exceptionToFailure(thrown, data), thrown, data);
    }

    /**
     * An error of Tasuki that nothing has mapped, such as an outage of the payload store, keeps its
     * text as its detail, also where it is a cause.
     */
    private static Failure withText(Failure failure, Throwable thrown, DataConverter data) {
      Failure.Builder explained = failure.toBuilder();
      if (thrown instanceof RunbookException ours) {
        data.toPayloads(FailureDetails.of(ours.error(), ours.text().oneLine().cut(LONGEST)))
            .ifPresent(explained.getApplicationFailureInfoBuilder()::setDetails);
      }
      Throwable cause = thrown.getCause();
      if (cause != null && failure.hasCause()) {
        explained.setCause(withText(failure.getCause(), cause, data));
      }
      return explained.build();
    }

    @Override
    public RuntimeException failureToException(Failure failure, DataConverter data) {
      return plain.failureToException(failure, data);
    }
  }
}

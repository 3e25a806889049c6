package dev.tasuki.workflows.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.payload.PayloadEncryption;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.failure.v1.Failure;
import io.temporal.common.converter.CodecDataConverter;
import io.temporal.common.converter.DataConverter;
import io.temporal.payload.codec.PayloadCodec;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Writes the proof of a value into its metadata, and checks it. Thread-safe. */
final class PayloadProofs {
  private static final String LABEL = "tasuki-label";
  private static final String PROOF = "tasuki-proof";

  private final HistoryKeys keys;
  private final PayloadEncryption encryption;
  private final PayloadCodec storing;
  private final DataConverter json = TasukiData.json();
  private final InstantSource clock;
  private final BiConsumer<String, RunbookException> refusals;

  PayloadProofs(
      HistoryKeys keys,
      Optional<PayloadStore> store,
      InstantSource clock,
      BiConsumer<String, RunbookException> refusals,
      UnknownKeys unknown) {
    this.keys = keys;
    this.encryption = new PayloadEncryption(Optional.of(keys), unknown::met);
    this.storing = TasukiData.storing(store, encryption);
    this.clock = clock;
    this.refusals = refusals;
  }

  HistoryKeys keys() {
    return keys;
  }

  /** In a workflow the time of its history, so that a replay decides the same. */
  Instant now() {
    return Instant.ofEpochMilli(
        WorkflowUnsafe.isWorkflowThread()
            ? Math.max(
                Workflow.currentTimeMillis(), Workflow.getInfo().getRunStartedTimestampMillis())
            : clock.millis());
  }

  /** Writes values with this label. */
  CodecDataConverter writer(String workflow, String use, String call) {
    return converter(
        value -> proven(value, new ProofLabel(keys.current().name(), workflow, use, call, now())),
        _ -> {});
  }

  /** Reads the values for which the check throws nothing. */
  CodecDataConverter reader(Consumer<Payload> check) {
    return converter(UnaryOperator.identity(), check);
  }

  private CodecDataConverter converter(UnaryOperator<Payload> write, Consumer<Payload> check) {
    PayloadCodec proving =
        new PayloadCodec() {
          @Override
          public List<Payload> encode(List<Payload> values) {
            return values.stream().map(write).toList();
          }

          @Override
          public List<Payload> decode(List<Payload> values) {
            values.forEach(check);
            return values.stream()
                .map(value -> value.toBuilder().removeMetadata(LABEL).removeMetadata(PROOF).build())
                .toList();
          }
        };
    return new CodecDataConverter(
        json, List.of(proving, storing), /* encodeFailureAttributes= */ true);
  }

  /** A public failure keeps its messages where all of Temporal's tools look. */
  Failure failure(Throwable thrown, String workflow, Function<Failure, String> use, String call) {
    Failure plain = json.exceptionToFailure(thrown);
    Failure proven = writer(workflow, use.apply(plain), call).exceptionToFailure(thrown);
    return PublicParts.isPublic(plain) ? withMessages(proven, plain) : proven;
  }

  private static Failure withMessages(Failure proven, Failure plain) {
    Failure.Builder both = proven.toBuilder().setMessage(plain.getMessage());
    return (proven.hasCause()
            ? both.setCause(withMessages(proven.getCause(), plain.getCause()))
            : both)
        .build();
  }

  private Payload proven(Payload value, ProofLabel label) {
    if (value.containsMetadata(PROOF)) {
      // A heartbeat, which its handler has converted itself.
      return value;
    }
    Payload labelled =
        encryption.encrypted(value, PublicParts::of).toBuilder()
            .putMetadata(LABEL, ByteString.copyFromUtf8(Json.write(label)))
            .build();
    return labelled.toBuilder()
        .putMetadata(PROOF, ByteString.copyFrom(proof(keys.current(), labelled)))
        .build();
  }

  /** In base64, since tools show metadata as text. */
  private static byte[] proof(HistoryKey key, Payload value) {
    List<byte[]> parts = new ArrayList<>();
    SortedMap<String, ByteString> metadata = new TreeMap<>(value.getMetadataMap());
    metadata.remove(PROOF);
    metadata.forEach(
        (name, data) -> parts.addAll(List.of(name.getBytes(UTF_8), data.toByteArray())));
    parts.add(value.getData().toByteArray());
    return Base64.getEncoder().encode(key.proof(parts));
  }

  /** The label of a value whose proof is good; empty for any other value. */
  Optional<ProofLabel> label(Payload value) {
    byte[] proof = value.getMetadataOrDefault(PROOF, ByteString.EMPTY).toByteArray();
    return claimed(value)
        .filter(label -> MessageDigest.isEqual(proof, proof(encryption.key(label.key()), value)));
  }

  private static Optional<ProofLabel> claimed(Payload value) {
    try {
      return Optional.ofNullable(value.getMetadataMap().get(LABEL))
          .map(text -> Json.read(text.toStringUtf8(), ProofLabel.class))
          .filter(label -> label.key() != null);
    } catch (IllegalArgumentException e) {
      // What is no label proves nothing.
      return Optional.empty();
    }
  }

  /**
   * Whether a value is accepted at the given time. Before proofs become required, any readable
   * value is.
   */
  boolean counts(Payload value, Instant time, Predicate<ProofLabel> fits) {
    return keys.requiredAt(time)
        ? label(value)
            .filter(label -> encryption.key(label.key()).provesAt(time))
            .filter(fits)
            .isPresent()
        : !PayloadEncryption.isEncrypted(value) || label(value).isPresent();
  }

  /**
   * Records a refusal, once: not in a replay.
   *
   * @param what a name, such as {@code signal leave}
   */
  UnprovenValue refuse(String workflow, String what) {
    RunbookException refusal =
        new RunbookException(
            RunbookError.VALUE_UNPROVEN,
            Text.of("payload.unproven", ShortText.of(what.replaceAll("[^ -~]", "?"), 120)));
    if (!WorkflowUnsafe.isReplaying()) {
      refusals.accept(workflow, refusal);
    }
    return new UnprovenValue(refusal);
  }
}

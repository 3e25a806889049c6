package dev.tasuki.workflows.history;

import dev.tasuki.workflows.payload.PayloadEncryption;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.failure.v1.Failure;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.internal.worker.WorkflowExecutionException;
import io.temporal.payload.context.ActivitySerializationContext;
import io.temporal.payload.context.SerializationContext;
import io.temporal.payload.context.WorkflowSerializationContext;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A data converter that adds a proof (an HMAC) to each value. This base converter is tied to no
 * workflow, and reads any history. The SDK derives from it a converter for each workflow or call,
 * which accepts only values written for that context.
 */
class ProvenData implements DataConverter {
  final PayloadProofs proofs;
  final String workflow;

  ProvenData(PayloadProofs proofs, String workflow) {
    this.proofs = proofs;
    this.workflow = workflow;
  }

  @Override
  public final DataConverter withContext(SerializationContext context) {
    return switch (context) {
      case ActivitySerializationContext call ->
          WorkflowUnsafe.isWorkflowThread()
              ? new CallerData(proofs, call)
              : new ActivityData(proofs, call);
      case WorkflowSerializationContext one -> new WorkflowData(proofs, one.getWorkflowId());
      default -> this;
    };
  }

  /**
   * The weaker check, for values that drive no decision: only encrypted ones need a valid proof.
   */
  final void requireReadable(Payload value) {
    if (PayloadEncryption.isEncrypted(value)
        && proofs.label(value).filter(label -> workflow.isEmpty() || isOwn(label)).isEmpty()) {
      throw new DataConverterException("foreign ciphertext");
    }
  }

  final boolean isOwn(ProofLabel label) {
    return label.workflow().equals(workflow);
  }

  /**
   * Throws unless an argument or result is acceptable. A missing one arrives as an empty payload.
   */
  void require(Payload value, Class<?> type) {
    requireReadable(value);
  }

  @Override
  public final <T> Optional<Payload> toPayload(T value) {
    return toPayloads(new Object[] {value}).map(one -> one.getPayloads(0));
  }

  @Override
  public Optional<Payloads> toPayloads(Object... values) {
    return proofs.writer(workflow, "", "").toPayloads(values);
  }

  /** Memos and summaries are read so. Those of earlier runs have no proof, and no time. */
  @Override
  public final <T> T fromPayload(Payload value, Class<T> type, Type generic) {
    return proofs.reader(this::requireReadable).fromPayload(value, type, generic);
  }

  @Override
  public final <T> T fromPayloads(
      int index, Optional<Payloads> values, Class<T> type, Type generic) {
    if (values.map(Payloads::getPayloadsCount).orElse(0) == 0 && type != Void.class) {
      require(Payload.getDefaultInstance(), type);
    }
    return proofs.reader(value -> require(value, type)).fromPayloads(index, values, type, generic);
  }

  @Override
  public Object[] fromPayloads(Optional<Payloads> values, Class<?>[] types, Type[] generics) {
    return IntStream.range(0, types.length)
        .<Object>mapToObj(i -> fromPayloads(i, values, types[i], generics[i]))
        .toArray();
  }

  @Override
  public Failure exceptionToFailure(Throwable thrown) {
    // A validator's refusal comes converted already; its message would be "Encoded failure".
    return thrown instanceof WorkflowExecutionException converted
        ? converted.getFailure()
        : proofs.failure(thrown, workflow, _ -> "", "");
  }

  @Override
  public RuntimeException failureToException(Failure failure) {
    return proofs.reader(value -> require(value, Failure.class)).failureToException(failure);
  }
}

package dev.tasuki.testrunner.simulation;

import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.converter.Values;
import java.util.Optional;

/**
 * Passes values through the workers' data converter. So the receiver gets the types that it would
 * get from a history.
 */
final class Wire {
  private final DataConverter data = TasukiData.converter(Optional.of(new PayloadMemory()));

  Values encode(Object value) {
    return new EncodedValues(data.toPayloads(value), data);
  }

  <T> T carry(Object value, Class<T> type) {
    return encode(value).get(0, type);
  }

  <T extends Record> Signed<T> carrySigned(Signed<T> signed, Class<T> type) {
    return new Signed<>(carry(signed.body(), type), signed.keyId(), signed.signature());
  }

  RuntimeException carryFailure(RuntimeException thrown) {
    return data.failureToException(data.exceptionToFailure(thrown));
  }
}

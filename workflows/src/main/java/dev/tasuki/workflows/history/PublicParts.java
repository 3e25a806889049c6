package dev.tasuki.workflows.history;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.CurrentDetails;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.failure.v1.Failure;
import io.temporal.api.sdk.v1.WorkflowMetadata;
import io.temporal.common.converter.DataConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All that stays readable without a codec server although histories are encrypted: which runbook
 * runs, its state, the link to the console, and why a start from Temporal's tools is refused.
 */
public final class PublicParts {
  private static final ScopedValue<Map<Payload, Payload>> INSTEAD = ScopedValue.newInstance();
  private static final DataConverter JSON = TasukiData.json();
  private static final String CURRENT_DETAILS = WorkflowMetadata.getDescriptor().getFullName();

  private PublicParts() {}

  /**
   * Makes a call of a client, and gives some of the texts that it sends a public form.
   *
   * @param instead by the whole text, what readers without a codec server see in its place
   */
  public static <T> T showing(Map<String, String> instead, Supplier<T> call) {
    Map<Payload, Payload> values = new HashMap<>();
    instead.forEach((whole, shown) -> values.put(payload(whole), payload(shown)));
    return ScopedValue.where(INSTEAD, values).call(call::get);
  }

  /** What is shown in place of a value; empty for nearly all. */
  static Optional<Payload> of(Payload value) {
    if (value.containsMetadata("messageType")
        && value.getMetadataOrThrow("messageType").toStringUtf8().equals(CURRENT_DETAILS)) {
      return of(JSON.fromPayload(value, WorkflowMetadata.class, WorkflowMetadata.class));
    }
    return INSTEAD.isBound() ? Optional.ofNullable(INSTEAD.get().get(value)) : Optional.empty();
  }

  private static Optional<Payload> of(WorkflowMetadata whole) {
    return CurrentDetails.publicLine(whole.getDefinition().getType(), whole.getCurrentDetails())
        .map(line -> payload(WorkflowMetadata.newBuilder().setCurrentDetails(line).build()));
  }

  /** Whether it is the refusal of a start that no starter made, which holds no data. */
  static boolean isPublic(Failure failure) {
    return !failure.hasCause()
        && failure
            .getMessage()
            .equals(
                InWorkflow.refusal(RunbookError.USAGE_WRONG, Text.of("start.invalid-input"))
                    .getOriginalMessage());
  }

  private static Payload payload(Object value) {
    return JSON.toPayload(value).orElseThrow();
  }
}

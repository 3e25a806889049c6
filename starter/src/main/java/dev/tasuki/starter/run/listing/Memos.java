package dev.tasuki.starter.run.listing;

import dev.tasuki.values.error.RunbookException;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.common.converter.DataConverterException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the memos of listed workflows. Whoever writes to the namespace may have written them. */
public final class Memos {
  private static final Logger LOG = LoggerFactory.getLogger(Memos.class);

  private Memos() {}

  /** A field that cannot be read is logged, and counts as absent. */
  public static <T> Optional<T> read(
      WorkflowExecutionMetadata workflow, String name, Class<T> type) {
    try {
      return Optional.ofNullable(workflow.<T>getMemo(name, type, type));
    } catch (DataConverterException | RunbookException e) {
      LOG.warn(
          "\"{}\" in the memo of {} cannot be read", name, workflow.getExecution().getWorkflowId());
      return Optional.empty();
    }
  }
}

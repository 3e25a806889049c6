package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.starter.console.form.ActionForm;
import java.util.List;

/** One page of the delayed starts. */
public record DelayedPage(List<Row> rows, boolean more) {
  /** A delayed start, and what the reader may do about it. */
  public record Row(DelayedStart start, List<ActionForm> actions) {}
}

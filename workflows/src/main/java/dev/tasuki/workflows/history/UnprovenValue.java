package dev.tasuki.workflows.history;

import dev.tasuki.values.error.Explained;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.common.converter.DataConverterException;

/** A value that no starter or worker wrote for the place where it was found. */
final class UnprovenValue extends DataConverterException implements Explained {
  private static final long serialVersionUID = 1L;

  private final RunbookException refusal;

  UnprovenValue(RunbookException refusal) {
    super(refusal.getMessage(), refusal);
    this.refusal = refusal;
  }

  RunbookException refusal() {
    return refusal;
  }

  @Override
  public Text text() {
    return refusal.text();
  }
}

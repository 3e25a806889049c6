package dev.tasuki.values.problem;

import dev.tasuki.values.error.Explained;
import dev.tasuki.values.message.Text;
import java.io.IOException;

/** A failure of input or output that Tasuki itself has found. */
public final class ExplainedIoException extends IOException implements Explained {
  private static final long serialVersionUID = 1L;

  private final transient Text text;

  public ExplainedIoException(Text text) {
    super(text.english());
    this.text = text;
  }

  public ExplainedIoException(Text text, Throwable cause) {
    this(text);
    initCause(cause);
  }

  @Override
  public Text text() {
    return text;
  }
}

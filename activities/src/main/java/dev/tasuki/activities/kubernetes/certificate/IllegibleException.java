package dev.tasuki.activities.kubernetes.certificate;

import dev.tasuki.values.message.Text;
import java.io.IOException;

/** Says in words of our own why a request cannot be read. */
final class IllegibleException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Text why;

  IllegibleException(Text why) {
    super(why.english());
    this.why = why;
  }

  Text why() {
    return why;
  }
}

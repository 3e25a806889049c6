package dev.tasuki.values.error;

import dev.tasuki.values.message.Text;

/** An exception whose message can be shown in any language. */
public interface Explained {
  /** The message. */
  Text text();
}

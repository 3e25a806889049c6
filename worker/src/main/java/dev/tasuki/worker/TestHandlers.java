package dev.tasuki.worker;

import dev.tasuki.activities.handler.ActionHandler;
import java.util.List;

/** The handlers that a test gives its worker beside the shipped ones. */
record TestHandlers(List<ActionHandler<?, ?>> all) {
  static final TestHandlers NONE = new TestHandlers(List.of());
}

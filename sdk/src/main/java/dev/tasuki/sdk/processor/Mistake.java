package dev.tasuki.sdk.processor;

import javax.lang.model.element.Element;

/** An error in an action's source, which the processor reports at its element. */
final class Mistake extends RuntimeException {
  private static final long serialVersionUID = 1;

  final transient Element element;

  Mistake(Element element, String message) {
    super(message);
    this.element = element;
  }
}

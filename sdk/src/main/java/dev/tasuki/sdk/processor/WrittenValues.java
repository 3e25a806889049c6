package dev.tasuki.sdk.processor;

import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/** Tells the values that an author wrote in an annotation from its defaults. */
final class WrittenValues {
  private WrittenValues() {}

  static Map<String, Object> of(Element element, Class<? extends Annotation> annotation) {
    Map<String, Object> written = new TreeMap<>();
    for (AnnotationMirror mirror : element.getAnnotationMirrors()) {
      if (mirror.getAnnotationType().toString().equals(annotation.getName())) {
        mirror
            .getElementValues()
            .forEach((key, value) -> written.put(key.getSimpleName().toString(), value.getValue()));
      }
    }
    return written;
  }
}

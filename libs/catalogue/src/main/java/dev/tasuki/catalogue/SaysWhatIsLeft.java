package dev.tasuki.catalogue;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A field of an answer that alone says whether the action did all that it was asked for: the step
 * is {@code done} in any case, so that a runbook has to look.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface SaysWhatIsLeft {
  /** What may be so although the step is done, such as {@code "pods may be left on the node"}. */
  String value();
}

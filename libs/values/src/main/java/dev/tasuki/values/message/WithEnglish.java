package dev.tasuki.values.message;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a {@link Text}, or a list or an optional of them, whose English has a field of its own in
 * JSON. Programs read that field, and earlier releases stored it.
 *
 * <pre>{@code
 * record Held(@WithEnglish("why") Text whyText) {}
 *
 * Json.write(held)    // {"why":"evicts 2 pods","whyText":["drain.evicts","2"]}
 * Json.stored(held)   // {"whyText":["drain.evicts","2"]}
 * }</pre>
 *
 * <p>Both forms are read, and so is the English alone. {@link EnglishFields} does all of this.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface WithEnglish {
  /** The name of the field with the English. */
  String value();

  /**
   * Whether the English is stored too: where programs read the stored value, and where a replay
   * signs its words again, which a later release may have changed.
   */
  boolean stored() default false;

  /**
   * The field that the text follows, where the journal or a digest has fixed their order. By
   * default it follows its English.
   */
  String textAfter() default "";
}

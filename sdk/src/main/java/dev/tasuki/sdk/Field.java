package dev.tasuki.sdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Optionally describes and limits a field of an input or output record. Tasuki checks inputs before
 * it calls the action.
 *
 * <pre>
 * public record Input(
 *     &#64;Field(value = "The flag's key.", pattern = "[a-z-]+", target = true) String flag,
 *     &#64;Field(min = "0", max = "100", defaultValue = "100") int percent,
 *     Optional&lt;String&gt; comment) {}
 * </pre>
 *
 * <p>A field can have these types:
 *
 * <ul>
 *   <li>{@code String}, {@code boolean}, {@code int}, {@code long}, {@code double} and their boxes;
 *   <li>{@code Duration} and {@code Instant};
 *   <li>an enum, whose constants a runbook writes exactly as Java names them;
 *   <li>{@link Json}, for a value of any shape;
 *   <li>a record of such fields, a {@code List<T>} or a {@code Map<String, T>}.
 * </ul>
 *
 * <p>No field is null. Make it an {@code Optional<T>} if it can be absent.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Field {
  /** What the field means, with its unit. */
  String value() default "";

  /** The description in Japanese. */
  String ja() default "";

  /** An example, as it is written in a runbook. */
  String example() default "";

  /**
   * The value of an input that a runbook leaves out, such as {@code 100} or {@code 30s}. Write a
   * list, map or record as JSON. The input has a default only if you set this element.
   */
  String defaultValue() default "";

  /** The smallest number or duration, or the shortest length of a string, list or map. */
  String min() default "";

  /** The largest number or duration, or the longest length of a string, list or map. */
  String max() default "";

  /** A regular expression in RE2 syntax that the whole string must match. */
  String pattern() default "";

  /** The only values of a string. Use it where they are not valid names of enum constants. */
  String[] oneOf() default {};

  /** Whether the input names what is changed. It must then be known when approval is requested. */
  boolean target() default false;

  /**
   * Whether the input is a string that refers to one of the plug-in's secrets, as in {@code
   * secret:flags/token}. The action receives the reference, and passes it to {@link
   * Context#secret}.
   */
  boolean secret() default false;
}

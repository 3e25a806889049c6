package dev.tasuki.starter.console;

import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks beans that exist only while {@code tasuki.yml} has the console switched on. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = ConsoleOn.PROPERTY, value = "true")
public @interface ConsoleOn {
  String PROPERTY = "tasuki-console.on";
}

package dev.tasuki.starter.console.form;

import dev.tasuki.protocol.command.UserCommand;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The commands that a route of the console carries out. A route that takes several forms has a
 * table of them instead.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Offers {
  UserCommand[] value();
}

/**
 * The contracts of a team's own scripts, and the rules that the checker and the worker share. Start
 * at {@link dev.tasuki.catalogue.script.RunScript}.
 */
@NullMarked
package dev.tasuki.catalogue.script;

import org.jspecify.annotations.NullMarked;

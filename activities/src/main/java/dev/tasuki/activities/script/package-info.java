/**
 * Runs a team's scripts exactly once. Start with {@link dev.tasuki.activities.script.ScriptPlace},
 * which each kind of runner implements in a package below this one.
 */
@NullMarked
package dev.tasuki.activities.script;

import org.jspecify.annotations.NullMarked;

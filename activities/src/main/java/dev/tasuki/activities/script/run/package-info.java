/**
 * The handlers of {@code script.read} and {@code script.run}. Start with {@link
 * dev.tasuki.activities.script.run.ScriptHandler}.
 */
@NullMarked
package dev.tasuki.activities.script.run;

import org.jspecify.annotations.NullMarked;

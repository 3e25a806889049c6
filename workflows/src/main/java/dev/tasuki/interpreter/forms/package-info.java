/**
 * Forms: values that people fill in, and tasks that only they can do. Enter by {@link
 * dev.tasuki.interpreter.forms.Forms}. Approvals belong to gates.
 */
@NullMarked
package dev.tasuki.interpreter.forms;

import org.jspecify.annotations.NullMarked;

/**
 * Forms: values that users fill in, and tasks that only they can do. Enter by {@link
 * dev.tasuki.workflows.interpreter.forms.Forms}. Approvals belong to gates.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.forms;

import org.jspecify.annotations.NullMarked;

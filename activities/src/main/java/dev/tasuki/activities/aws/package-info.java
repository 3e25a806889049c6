/**
 * The handlers that work on AWS accounts, and how accounts are reached.
 *
 * <p>Enter by a handler. Nothing here repeats a change on its own; that is the interpreter's to
 * decide.
 */
@NullMarked
package dev.tasuki.activities.aws;

import org.jspecify.annotations.NullMarked;

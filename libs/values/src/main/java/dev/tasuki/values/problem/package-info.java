/**
 * What can be wrong: places in files, problems, and how they and errors are worded.
 *
 * <p>Enter by {@link dev.tasuki.values.problem.Problem}. The error codes are in {@link
 * dev.tasuki.values.error.RunbookError}. Nothing here may know the language, a cloud or a terminal.
 */
@NullMarked
package dev.tasuki.values.problem;

import org.jspecify.annotations.NullMarked;

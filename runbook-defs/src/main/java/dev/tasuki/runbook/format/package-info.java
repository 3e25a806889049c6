/**
 * Files for users to keep: how a file is laid out, how a new one begins, and what differs in
 * meaning between two.
 *
 * <p>Enter by {@link dev.tasuki.runbook.format.Formatter}, {@link
 * dev.tasuki.runbook.format.RunbookSkeleton} and {@link dev.tasuki.runbook.format.Differences}.
 * Nothing here reads or writes files.
 */
@NullMarked
package dev.tasuki.runbook.format;

import org.jspecify.annotations.NullMarked;

/**
 * {@code tasuki diff --base}: what changes in meaning between a Git revision and the working tree.
 * Start with {@link dev.tasuki.cli.meaning.RevisionComparison}.
 */
@NullMarked
package dev.tasuki.cli.meaning;

import org.jspecify.annotations.NullMarked;

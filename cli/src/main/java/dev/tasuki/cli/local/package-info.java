/**
 * {@code tasuki run}: one run on this machine, with a Temporal, a worker and a starter of its own.
 * Start with {@link dev.tasuki.cli.local.RunFileCommand}.
 */
@NullMarked
package dev.tasuki.cli.local;

import org.jspecify.annotations.NullMarked;

/**
 * How files come together: finds blocks, guards and runbooks by id, copies blocks into whoever runs
 * them, and knows what a runbook needs of others.
 *
 * <p>Enter by {@link dev.tasuki.runbook.link.Linker}. What a step means is no matter of this
 * package ({@code dev.tasuki.runbook.check}); no files are read here ({@code
 * dev.tasuki.runbook.library}).
 */
@NullMarked
package dev.tasuki.runbook.link;

import org.jspecify.annotations.NullMarked;

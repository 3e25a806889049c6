/**
 * Tests on a cluster whose nodes run real containers. They need root, and are skipped without it:
 * see {@link dev.tasuki.e2e.containers.NeedsContainers}.
 */
@NullMarked
package dev.tasuki.e2e.containers;

import org.jspecify.annotations.NullMarked;

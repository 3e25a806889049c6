/** What a starter asks a worker before it starts a run over a ring. */
@NullMarked
package dev.tasuki.workflows.ring;

import org.jspecify.annotations.NullMarked;

/** Shows a run from its history, without a worker. Nothing here is workflow code. */
@NullMarked
package dev.tasuki.workflows.namespace.replay;

import org.jspecify.annotations.NullMarked;

/**
 * Runs commands in Jobs, exec sessions and debug containers, and reads container logs.
 *
 * <p>Start at a handler, or at {@link dev.tasuki.activities.kubernetes.container.ToolJob} for tools
 * that run in a Job. Only what {@link dev.tasuki.activities.kubernetes.container.PodWorks} allows
 * can run, and all output is masked.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.container;

import org.jspecify.annotations.NullMarked;

/**
 * What is run in containers, by Jobs, sessions and containers for debugging, and what containers
 * have written.
 *
 * <p>Enter by a handler, or by {@link dev.tasuki.activities.kubernetes.container.ToolJob} for a
 * handler whose tool runs in a Job. Nothing runs but what {@link
 * dev.tasuki.activities.kubernetes.container.PodWorks} allows, and nothing written leaves unmasked.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.container;

import org.jspecify.annotations.NullMarked;

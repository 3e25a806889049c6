/**
 * How handlers reach the systems of {@code tasuki.yml}, and which addresses they never reach. Enter
 * by {@link dev.tasuki.activities.outbound.Systems}. Nothing here knows a particular system.
 */
@NullMarked
package dev.tasuki.activities.outbound;

import org.jspecify.annotations.NullMarked;

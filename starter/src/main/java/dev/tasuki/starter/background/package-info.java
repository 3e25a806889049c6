/**
 * What the workflows that the starter itself runs have in common: {@link
 * dev.tasuki.starter.background.StarterTasks}.
 */
@NullMarked
package dev.tasuki.starter.background;

import org.jspecify.annotations.NullMarked;

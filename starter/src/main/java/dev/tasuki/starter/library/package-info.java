/** The runbooks that the starter can start, and how they are reloaded. */
@NullMarked
package dev.tasuki.starter.library;

import org.jspecify.annotations.NullMarked;

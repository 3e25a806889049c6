/** The answers of the routes that list what is broken now, and that start a fix. */
@NullMarked
package dev.tasuki.protocol.api.failure;

import org.jspecify.annotations.NullMarked;

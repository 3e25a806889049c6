/** Shipped actions that use nothing but the SDK. */
@NullMarked
package dev.tasuki.bundled;

import org.jspecify.annotations.NullMarked;

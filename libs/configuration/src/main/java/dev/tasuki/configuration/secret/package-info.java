/** References to secrets, and how they are resolved. */
@NullMarked
package dev.tasuki.configuration.secret;

import org.jspecify.annotations.NullMarked;

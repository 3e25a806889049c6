/** What a starter tells of the runbooks that it has loaded. */
@NullMarked
package dev.tasuki.protocol.library;

import org.jspecify.annotations.NullMarked;

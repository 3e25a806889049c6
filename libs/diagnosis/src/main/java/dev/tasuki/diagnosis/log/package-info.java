/** Makes events of the lines of a log. Start at {@link LogDigest}. */
@NullMarked
package dev.tasuki.diagnosis.log;

import org.jspecify.annotations.NullMarked;

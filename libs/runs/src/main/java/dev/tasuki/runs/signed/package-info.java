/**
 * Who asked for what: the records that the starter makes, and signs, of starts, decisions and
 * commands.
 *
 * <p>Enter by {@link dev.tasuki.runs.signed.Signed}. They are data; what they mean is decided
 * elsewhere.
 */
@NullMarked
package dev.tasuki.runs.signed;

import org.jspecify.annotations.NullMarked;

/**
 * Text for users in English and Japanese. Start reading at {@link dev.tasuki.values.message.Text}.
 */
@NullMarked
package dev.tasuki.values.message;

import org.jspecify.annotations.NullMarked;

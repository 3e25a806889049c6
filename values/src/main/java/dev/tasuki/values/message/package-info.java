/**
 * Text for users in English and Japanese. Every package keeps its own {@code
 * messages_en.properties} and {@code messages_ja.properties}.
 *
 * <p>A text that is stored, or is shown by another program than the one that made it, is a {@link
 * dev.tasuki.values.message.Text}. Start reading there.
 */
@NullMarked
package dev.tasuki.values.message;

import org.jspecify.annotations.NullMarked;

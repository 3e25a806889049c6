/**
 * Text for users in English and Japanese. A text that is shown at once is in the {@code
 * messages_en.properties} and {@code messages_ja.properties} of its package.
 *
 * <p>A text that is stored, or is shown by another program than the one that made it, is a {@link
 * dev.tasuki.values.message.Text}. Start reading there.
 */
@NullMarked
package dev.tasuki.values.message;

import org.jspecify.annotations.NullMarked;

/**
 * Text for people in English and Japanese. Every room keeps its own {@code messages_en.properties}
 * and {@code messages_ja.properties}.
 *
 * <p>What is put together in English, since programs read it too, {@link
 * dev.tasuki.message.KnownSentences} finds again for Japanese readers.
 */
@NullMarked
package dev.tasuki.message;

import org.jspecify.annotations.NullMarked;

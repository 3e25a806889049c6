/**
 * Finds secrets and personal data in outside text. Each finder knows one kind of structure, and
 * reports positions. Other packages use them through {@code Masks}.
 *
 * <p>Others write that text, so every search here is bounded or does not backtrack.
 */
@NullMarked
package dev.tasuki.catalogue.masking;

import org.jspecify.annotations.NullMarked;

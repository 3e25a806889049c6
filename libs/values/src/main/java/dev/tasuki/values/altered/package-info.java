/**
 * Records which parts of a result Tasuki has masked, shortened or re-encoded. Start with {@link
 * dev.tasuki.values.altered.Alterations}.
 */
@NullMarked
package dev.tasuki.values.altered;

import org.jspecify.annotations.NullMarked;

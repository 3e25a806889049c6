/**
 * The errors that users meet, with their codes. Start at {@link
 * dev.tasuki.values.error.RunbookError}.
 */
@NullMarked
package dev.tasuki.values.error;

import org.jspecify.annotations.NullMarked;

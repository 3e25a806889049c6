/**
 * Edits the text of one file, and leaves everything else in it as it is. Start with {@link
 * dev.tasuki.activities.git.edit.FileEditor}.
 */
@NullMarked
package dev.tasuki.activities.git.edit;

import org.jspecify.annotations.NullMarked;

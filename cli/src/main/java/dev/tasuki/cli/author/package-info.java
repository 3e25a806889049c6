/** Commands for authors of runbooks. */
@NullMarked
package dev.tasuki.cli.author;

import org.jspecify.annotations.NullMarked;

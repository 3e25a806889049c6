/** A team's own actions and workflows in the unpacked release. Start with {@code ExtensionsIT}. */
@NullMarked
package dev.tasuki.e2e.extension;

import org.jspecify.annotations.NullMarked;

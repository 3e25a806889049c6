/** Edits tasuki.yml for the user, and keeps its comments. Start with {@link SettingsFile}. */
@NullMarked
package dev.tasuki.cli.settings;

import org.jspecify.annotations.NullMarked;

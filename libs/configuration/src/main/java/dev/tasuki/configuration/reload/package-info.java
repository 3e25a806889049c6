/**
 * The sections of tasuki.yml that change while a process runs. {@link
 * dev.tasuki.configuration.reload.LiveSettings} holds them, and {@link
 * dev.tasuki.configuration.reload.ConfigurationWatch} follows the file.
 */
@NullMarked
package dev.tasuki.configuration.reload;

import org.jspecify.annotations.NullMarked;

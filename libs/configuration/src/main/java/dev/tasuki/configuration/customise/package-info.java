/**
 * The section {@code runbook-settings} as it is written. Whether it fits the runbooks is checked
 * when they are loaded.
 */
@NullMarked
package dev.tasuki.configuration.customise;

import org.jspecify.annotations.NullMarked;

/**
 * Tries the runbooks each night, and tells users what would not work. Enter at {@link
 * dev.tasuki.starter.readiness.NightlyChecks}.
 */
@NullMarked
package dev.tasuki.starter.readiness;

import org.jspecify.annotations.NullMarked;

/**
 * Resolves the secrets of a script, and stores those that it hands to later steps.
 *
 * <p>Start at {@link dev.tasuki.activities.script.secret.ScriptSecrets}.
 */
@NullMarked
package dev.tasuki.activities.script.secret;

import org.jspecify.annotations.NullMarked;

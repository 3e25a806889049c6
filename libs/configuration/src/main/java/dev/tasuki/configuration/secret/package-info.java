/** Signing keys and references to secrets in tasuki.yml. */
@NullMarked
package dev.tasuki.configuration.secret;

import org.jspecify.annotations.NullMarked;

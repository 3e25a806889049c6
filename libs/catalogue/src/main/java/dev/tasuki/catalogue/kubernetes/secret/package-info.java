/** Actions on Secrets. No value is among their inputs or outputs. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.secret;

import org.jspecify.annotations.NullMarked;

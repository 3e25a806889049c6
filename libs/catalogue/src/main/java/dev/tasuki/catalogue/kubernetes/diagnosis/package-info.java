/** The action that names the cause of a failure in a cluster. Start with {@link Diagnose}. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.diagnosis;

import org.jspecify.annotations.NullMarked;

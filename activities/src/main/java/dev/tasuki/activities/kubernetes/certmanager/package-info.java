/**
 * The handlers that work on what cert-manager keeps, by its objects.
 *
 * <p>Enter by a handler. Clusters are reached by {@code dev.tasuki.activities.kubernetes}; no key
 * and no certificate comes in.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.certmanager;

import org.jspecify.annotations.NullMarked;

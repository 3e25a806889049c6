/** The way from a pod to an address: what the policies allow, and what really connects. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.traffic;

import org.jspecify.annotations.NullMarked;

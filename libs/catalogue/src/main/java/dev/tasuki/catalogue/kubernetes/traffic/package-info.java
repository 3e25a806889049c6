/**
 * Actions that check connectivity from a pod to an address, both by policy and by actually
 * connecting.
 */
@NullMarked
package dev.tasuki.catalogue.kubernetes.traffic;

import org.jspecify.annotations.NullMarked;

/**
 * The requester and approvers of an action. The package keeps its released name because custom
 * actions use it.
 */
@NullMarked
package dev.tasuki.trust;

import org.jspecify.annotations.NullMarked;

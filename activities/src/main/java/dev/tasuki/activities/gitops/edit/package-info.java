/**
 * Finds the smallest edit after which an application renders the right values. Start at {@code
 * SmallestEdit}.
 */
@NullMarked
package dev.tasuki.activities.gitops.edit;

import org.jspecify.annotations.NullMarked;

/**
 * How the workers and starters of a namespace find out that they do not share a journal, a payload
 * store, keys or policy.
 *
 * <p>Start at {@link dev.tasuki.workflows.namespace.sharing.SharingCheckup}. None of it is workflow
 * code.
 */
@NullMarked
package dev.tasuki.workflows.namespace.sharing;

import org.jspecify.annotations.NullMarked;

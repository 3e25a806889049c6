/**
 * Converts Kubernetes objects to flat, bounded results without credentials.
 *
 * <p>Start at {@link dev.tasuki.activities.kubernetes.view.FlatObjects} for the records that
 * runbooks see, {@link dev.tasuki.activities.kubernetes.view.Tree} to read any object, and {@link
 * dev.tasuki.activities.kubernetes.view.AnswerLimits} and {@link
 * dev.tasuki.activities.kubernetes.view.FlatFields} for untrusted text. This package sends no
 * requests.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.view;

import org.jspecify.annotations.NullMarked;

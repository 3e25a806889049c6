/**
 * IAM policies: the least that runbooks need, and the least that one request needs.
 *
 * <p>Enter by {@link dev.tasuki.runbook.iam.LeastRights} or {@link
 * dev.tasuki.runbook.iam.SessionPolicies}. Nothing is asked of AWS here.
 */
@NullMarked
package dev.tasuki.runbook.iam;

import org.jspecify.annotations.NullMarked;

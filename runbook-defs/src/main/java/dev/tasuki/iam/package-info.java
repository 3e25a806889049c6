/**
 * IAM policies: the least that runbooks need, and the least that one request needs.
 *
 * <p>Enter by {@link dev.tasuki.iam.LeastRights} or {@link dev.tasuki.iam.SessionPolicies}. Nothing
 * is asked of AWS here.
 */
@NullMarked
package dev.tasuki.iam;

import org.jspecify.annotations.NullMarked;

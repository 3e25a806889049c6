/**
 * Hands for access keys and for the containment of users and roles. Begin at {@link
 * ContainPrincipalHand}.
 */
@NullMarked
package dev.tasuki.aws.action.iam;

import org.jspecify.annotations.NullMarked;

/**
 * Handlers for access keys and for the containment of users and roles. Begin at {@link
 * ContainPrincipalHandler}.
 */
@NullMarked
package dev.tasuki.activities.aws.action.iam;

import org.jspecify.annotations.NullMarked;

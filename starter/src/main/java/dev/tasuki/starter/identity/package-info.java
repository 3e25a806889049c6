/**
 * Authenticates callers by API token or Slack user, and compares secrets.
 *
 * <p>Start at {@link dev.tasuki.starter.identity.Identities}. Authorization is handled elsewhere.
 */
@NullMarked
package dev.tasuki.starter.identity;

import org.jspecify.annotations.NullMarked;

/**
 * The limits that no runbook can switch off in an AWS account.
 *
 * <p>Enter by {@link dev.tasuki.aws.limit.ChangeLimits}. No credentials are known here.
 */
@NullMarked
package dev.tasuki.aws.limit;

import org.jspecify.annotations.NullMarked;

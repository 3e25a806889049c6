/**
 * The limits that no runbook can switch off in an AWS account.
 *
 * <p>Enter by {@link dev.tasuki.activities.aws.limit.ChangeLimits}. No credentials are known here.
 */
@NullMarked
package dev.tasuki.activities.aws.limit;

import org.jspecify.annotations.NullMarked;

/** The handler that moves traffic between weighted records: {@link ShiftTrafficHandler}. */
@NullMarked
package dev.tasuki.activities.aws.action.route53;

import org.jspecify.annotations.NullMarked;

/** The hand that moves traffic between weighted records: {@link ShiftTrafficHand}. */
@NullMarked
package dev.tasuki.aws.action.route53;

import org.jspecify.annotations.NullMarked;

/** The hand for AWS Support: {@link SupportCaseHand}. */
@NullMarked
package dev.tasuki.aws.action.support;

import org.jspecify.annotations.NullMarked;

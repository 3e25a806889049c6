/** The handler for AWS Support: {@link SupportCaseHandler}. */
@NullMarked
package dev.tasuki.activities.aws.action.support;

import org.jspecify.annotations.NullMarked;

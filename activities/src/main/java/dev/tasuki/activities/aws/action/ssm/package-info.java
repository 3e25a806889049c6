/** Handlers for commands and automations of Systems Manager. Begin at {@link RunCommandHandler}. */
@NullMarked
package dev.tasuki.activities.aws.action.ssm;

import org.jspecify.annotations.NullMarked;

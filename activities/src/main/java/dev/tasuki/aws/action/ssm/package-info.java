/** Hands for commands and automations of Systems Manager. Begin at {@link RunCommandHand}. */
@NullMarked
package dev.tasuki.aws.action.ssm;

import org.jspecify.annotations.NullMarked;

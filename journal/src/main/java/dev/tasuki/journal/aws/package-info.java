/** The way of the AWS SDK out of a process, for the stores in S3 and for the action handlers. */
@NullMarked
package dev.tasuki.journal.aws;

import org.jspecify.annotations.NullMarked;

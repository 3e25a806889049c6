/** Outbound HTTP for the AWS SDK, used by the S3 stores and the action handlers. */
@NullMarked
package dev.tasuki.journal.aws;

import org.jspecify.annotations.NullMarked;

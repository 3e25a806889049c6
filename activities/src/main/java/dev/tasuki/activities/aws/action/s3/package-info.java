/**
 * Handlers that recover versions of S3 objects, and take that back. Begin at {@link RecoveryPlan}.
 */
@NullMarked
package dev.tasuki.activities.aws.action.s3;

import org.jspecify.annotations.NullMarked;

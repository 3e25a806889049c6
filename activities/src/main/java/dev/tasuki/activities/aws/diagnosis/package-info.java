/** Reads CloudTrail and Health for a diagnosis. Start with {@link DiagnoseAwsHandler}. */
@NullMarked
package dev.tasuki.activities.aws.diagnosis;

import org.jspecify.annotations.NullMarked;

/**
 * The AWS side of a failure: {@link AwsResources} finds the resources in a snapshot, and {@link
 * AwsRules} judges what CloudTrail and Health say about them.
 */
@NullMarked
package dev.tasuki.diagnosis.aws;

import org.jspecify.annotations.NullMarked;

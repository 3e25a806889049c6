/**
 * Whole runs that change AWS and are interrupted. Enter by {@link dev.tasuki.e2e.aws.AwsRunsIT}.
 */
@NullMarked
package dev.tasuki.e2e.aws;

import org.jspecify.annotations.NullMarked;
